// Decides which documents a closed attachment, or the text of a closed item, may refer to. The nearer a document lies to
// the meeting, the weaker a match is enough.

import type { Document, Listing } from '#catalogue/links/papers/documents.ts';
import {
  haveSameNumber,
  type Listed,
  longNumbersIn,
  type Match,
  matches,
  matchesOf,
  minShare,
  specificStems,
  yearIn,
} from '#catalogue/links/papers/matcher.ts';
import { differ, haveSameDate, keyWords, type Name, numbersIn, readName } from '#catalogue/links/papers/names.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { type Candidate, type Candidates, isOfOtherYear, isSeries } from './candidates.ts';
import type { OpenBusiness } from './open.ts';

export interface Search {
  readonly candidates: Candidates;
  /** The document with the closed business. Undefined if its record is lost. */
  readonly source: Document | undefined;
  readonly open: OpenBusiness;
}

/** A word that more names have finds none of them by itself. */
const maxWithWord = 100;
/** Letters from which one word in a text is taken for the name of a file. */
const minWordLength = 12;

export function filesOfListing(listed: Listed, search: Search): Document[] {
  const { candidates, source, open } = search;
  const { name, files } = listed;
  const stems = specificStems(name, source?.language ?? 'und');
  const words = [...stems, ...longNumbersIn(readName(listed.reference ?? ''))].filter(
    (key) => candidates.withKey(key).length <= maxWithWord,
  );
  const keys = [name.whole, name.subject, ...files, ...words, ...(name.number === null ? [] : [`#${name.number}`])];
  const all = [...new Set(keys.flatMap(candidates.withKey))].filter(({ document }) => document.file !== source?.file);
  const found = new Map(all.map((each) => [each, [...matchesOf(listed, each, source?.language ?? 'und')]]));
  const same = all.filter((each) => hasSameName(listed, stems, each, found.get(each) ?? []));
  const hasOwn = same.some((each) => candidates.placeOf(each, source) === 'here');
  const business = stems.union(specificStems(readName(listed.itemTitle ?? ''), source?.language ?? 'und'));
  const isMeant = (each: Candidate): boolean => {
    const isNamed = same.includes(each);
    if (each.isMinutes) return isNamed && (!isSeries(same) || each.document.date === source?.date);
    const place = candidates.placeOf(each, source);
    if (isNamed) return place !== 'elsewhere' || (!hasOwn && stems.size > 0 && !open.isLinked(each));
    if (place === 'elsewhere' || open.isLinked(each)) return false;
    // Any meeting and any item may have an attachment of that number.
    const isOfOther =
      (differ(listed.itemNumber, each.item) && open.hasItem(source, each.item)) ||
      (place !== 'here' && isOfOtherYear(each, source)) ||
      (business.isDisjointFrom(specificStems(each.name, each.document.language)) && open.isOfItem(each));
    const weakest = place === 'here' ? matches.doubtfulNumber : matches.looseNumber;
    return (found.get(each) ?? []).some((match) => match <= weakest && !(isOfOther && byNumberAlone.has(match)));
  };
  return withoutOtherYears(all.filter(isMeant), name, search).map(({ document }) => document);
}

/** An old lease may well be the attachment. But of files that differ only in their dates, those of other years are not. */
function withoutOtherYears(found: readonly Candidate[], listed: Name, { candidates, source }: Search): Candidate[] {
  const wordsOf = ({ name, document }: Candidate): string => [...specificStems(name, document.language)].join();
  return [...Map.groupBy(found, wordsOf).values()].flatMap((series) => {
    const isOld = (each: Candidate): boolean => isOfOtherYear(each, source) && !candidates.isLinkedTo(each, source);
    const isDated = ({ name }: Candidate): boolean => name.dates.length > 0 || yearIn(name) !== null;
    const current = series.filter((each) => !isOld(each));
    const isListedWithDate = listed.dates.length > 0 || yearIn(listed) !== null;
    return !isListedWithDate && (isSeries(series) || current.some(isDated)) ? current : series;
  });
}

/** The papers that are named after an item, and may mean this one: the agenda may have numbered it otherwise. */
export function filesOfItem(
  title: string,
  numbers: readonly string[],
  { candidates, source, open }: Search,
): Document[] {
  const subject = specificStems(readName(title), source?.language ?? 'und');
  const isMeant = (each: Candidate): boolean => {
    if (each.item === null || each.isMinutes || each.document.file === source?.file || open.isLinked(each))
      return false;
    const place = candidates.placeOf(each, source);
    if (place === 'elsewhere') return false;
    // A closed item often has a vague title, so the words of an open one do not outweigh its number.
    if (place === 'here' && numbers.includes(each.item)) return true;
    const own = specificStems(each.name, each.document.language);
    const shared = own.intersection(subject).size;
    if (shared === 0 || open.sharedWords(source, own) > shared) return false;
    return place === 'here' || (shared >= minShare * own.size && !isOfOtherYear(each, source));
  };
  const keys = [...subject, ...numbers.map((number) => `§${number}`)];
  return [...new Set(keys.flatMap(candidates.withKey))].filter(isMeant).map(({ document }) => document);
}

const byNumberAlone: ReadonlySet<Match> = new Set([matches.number, matches.looseNumber, matches.doubtfulNumber]);

function hasSameName(
  { name: listed, reference }: Listed,
  stems: ReadonlySet<string>,
  candidate: Candidate,
  found: readonly Match[],
): boolean {
  const [byName, byTitle] = [found.includes(matches.looseName), found.includes(matches.looseTitle)];
  if (!candidate.isMinutes) return byName || byTitle;
  // Minutes are often called just that.
  const { name, titles } = candidate;
  if (reference && byName && name.whole.includes(readName(reference).whole)) return true;
  if (haveSameNumber(name, listed) && (byName || name.subject === '' || listed.subject === '')) return true;
  if (byName && (stems.size > 0 || haveSameDate(name, listed))) return true;
  return byTitle && (stems.size > 1 || titles.some((title) => haveSameNumber(title, listed)));
}

/** The papers whose name, title or number a text has, also where it has no list of attachments. */
export function filesInText(text: string, item: Pick<Listing, 'itemNumber' | 'itemTitle'>, search: Search): Document[] {
  const { candidates, source, open } = search;
  const title = readName(item.itemTitle ?? '').subject;
  const words = keyWords(text);
  const isNamedAt = (at: number, candidate: Candidate, name: Name): boolean => {
    if (!name.words.every((word, offset) => words[at + offset] === word)) return false;
    const place = candidates.placeOf(candidate, source);
    if (place === 'elsewhere' || open.isLinked(candidate)) return false;
    // What a closed item only cites, such as the standing orders, may be shown to be older or public.
    const isOnlyCited = place !== 'here' && !title.includes(name.subject);
    if (isOnlyCited && (isOfOtherYear(candidate, source) || open.isListed(candidate))) return false;
    // Agendas and minutes are often named after their body, which any item may mention.
    const { kind, date } = candidate.document;
    const isOfSeries = kind !== 'other' && isSeries(candidates.withKey(name.subject));
    if (isOfSeries && differ(date, source?.date ?? null) && (place !== 'here' || name.dates.length > 0)) return false;
    const { size } = specificStems(name, candidate.document.language);
    const isSpecific = size >= 2 || (size === 1 && name.subject.length >= minWordLength);
    if (name === candidate.name)
      return isSpecific || /^(?:pdf|docx?|rtf|odt)$/u.test(words[at + name.words.length] ?? '');
    // The first lines of short minutes are the wording of any meeting.
    return isSpecific && (isPaperKind(candidate.document.kind) || (place === 'here' && name.number !== null));
  };
  const named = words.flatMap((word, at) =>
    candidates.startingWith(word).filter(({ candidate, name }) => isNamedAt(at, candidate, name)),
  );
  const numbered = [...new Set(numbersIn(text))].flatMap((number) => {
    const name = { ...readName(''), number };
    // A contract or a statute may have an appendix too, so the number alone must not reach far.
    const isNear = (each: Candidate): boolean =>
      candidates.placeOf(each, source) === 'here' ||
      (each.name.number === number && !isSeries(candidates.withKey(`#${number}`)));
    const near = new Set(
      candidates
        .withKey(`#${number}`)
        .filter(isNear)
        .map(({ document }) => document),
    );
    return filesOfListing({ name, files: [], ...item }, search).filter((document) => near.has(document));
  });
  return [...named.map(({ candidate }) => candidate.document), ...numbered].filter(({ file }) => file !== source?.file);
}
