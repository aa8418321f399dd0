// Decides which documents a closed attachment, or the text of a closed item, may refer to. A match that is too
// doubtful to be shown as a link is enough, because a person can release the file.
import { type Document, isPaper, type Listing } from '../../links/papers/documents.ts';
import { differ, keyWords, type Name, numbersIn, readName } from '../../links/papers/names.ts';
import { type Candidate, type Candidates, longNumbersIn, maxNamesakes, specificStems } from './candidates.ts';

export interface Search {
  readonly candidates: Candidates;
  /** The document with the closed business. Undefined if its record is lost. */
  readonly source: Document | undefined;
  /** Whether a document is linked to a public attachment, by more than its number. */
  isListedAsOpen(candidate: Candidate): boolean;
}

type Listed = Pick<Listing, 'name' | 'files' | 'itemNumber'> & Partial<Pick<Listing, 'reference'>>;

/** The share of the shorter name's words that two names must have in common. */
const minShare = 0.6;
/** A word that more names have finds none of them by itself. */
const maxWithWord = 100;
/** Letters from which one word in a text is taken for the name of a file. */
const minWordLength = 12;

export function filesOfListing(listed: Listed, search: Search): Document[] {
  const { candidates, source, isListedAsOpen } = search;
  const { name, files } = listed;
  const stems = specificStems(name, source?.language ?? 'und');
  const words = [...stems, ...longNumbersIn(readName(listed.reference ?? ''))].filter(
    (key) => candidates.withKey(key).length <= maxWithWord,
  );
  const keys = [name.whole, name.subject, ...files, ...words, ...(name.number === null ? [] : [`#${name.number}`])];
  const all = [...new Set(keys.flatMap(candidates.withKey))].filter(({ document }) => document.file !== source?.file);
  const same = all.filter((each) => hasSameName(listed, stems, each));
  const hasOwn = same.some((each) => candidates.placeOf(each, source) === 'here');
  const isMeant = (each: Candidate): boolean => {
    const isNamed = same.includes(each);
    if (each.isMinutes) return isNamed && (same.length <= maxNamesakes || each.document.date === source?.date);
    const place = candidates.placeOf(each, source);
    if (isNamed) return place !== 'elsewhere' || (!hasOwn && stems.size > 0 && !isListedAsOpen(each));
    if (place === 'elsewhere' || isListedAsOpen(each) || differ(listed.itemNumber, each.item)) return false;
    return isSimilar(name, stems, each, place === 'here');
  };
  return all.filter(isMeant).map(({ document }) => document);
}

function hasSameName(
  { name: listed, files, reference }: Listed,
  stems: ReadonlySet<string>,
  candidate: Candidate,
): boolean {
  const { name, titles, isMinutes } = candidate;
  const hasSubject = (other: Name): boolean =>
    other.subject !== '' && other.subject === listed.subject && !differ(other.date, listed.date);
  const hasNumber = ({ number }: Name): boolean => number !== null && number === listed.number;
  // Minutes are often called just that.
  const isEnough = !isMinutes || stems.size > 0 || hasNumber(name) || (name.date !== null && name.date === listed.date);
  if (isEnough && (files.includes(name.whole) || hasSubject(name))) return true;
  if (isMinutes && hasNumber(name) && (name.subject === '' || listed.subject === '')) return true;
  const number = readName(reference ?? '').whole;
  if (!isMinutes && number !== '' && [name, ...titles].some(({ whole }) => whole.includes(number))) return true;
  return titles.some((title) => hasSubject(title) && (hasNumber(title) || stems.size > Number(isMinutes)));
}

function isSimilar(listed: Name, stems: ReadonlySet<string>, candidate: Candidate, isHere: boolean): boolean {
  const { name, titles, document } = candidate;
  return [name, ...titles].some((other) => {
    // The list may give the attachment's own date, and the file's name that of the meeting.
    if ((!isHere && differ(other.date, listed.date)) || differ(yearIn(other), yearIn(listed))) return false;
    const own = specificStems(other, document.language);
    const [shared, fewer] = [own.intersection(stems).size, Math.min(own.size, stems.size)];
    if (other.number !== null && other.number === listed.number) return isHere || fewer === 0 || shared > 0;
    // A line at the top of a paper may be any sentence.
    if (other !== name)
      return shared >= 2 && shared >= minShare * (shared === stems.size ? 1 : Math.max(own.size, stems.size));
    return shared >= Math.max(1, minShare * fewer) && (shared >= 2 || own.size === 1 || isHere);
  });
}

const yearIn = ({ words }: Name): string | null => words.find((word) => /^(?:1[6-9]|20)\d\d$/u.test(word)) ?? null;

/** The papers whose name, title or number a text has, also where it has no list of attachments. */
export function filesInText(text: string, itemNumber: string | null, search: Search): Document[] {
  const { candidates, source, isListedAsOpen } = search;
  const words = keyWords(text);
  const isNamedAt = (at: number, candidate: Candidate, name: Name): boolean => {
    if (!name.words.every((word, offset) => words[at + offset] === word)) return false;
    const place = candidates.placeOf(candidate, source);
    if (place === 'elsewhere' || isListedAsOpen(candidate)) return false;
    // Agendas and minutes are often named after their body, which any item may mention.
    const { kind, date } = candidate.document;
    const isOfSeries = kind !== 'other' && candidates.withKey(name.subject).length > maxNamesakes;
    if (isOfSeries && differ(date, source?.date ?? null) && (place !== 'here' || name.date !== null)) return false;
    const { size } = specificStems(name, candidate.document.language);
    const isSpecific = size >= 2 || (size === 1 && name.subject.length >= minWordLength);
    if (name === candidate.name)
      return isSpecific || /^(?:pdf|docx?|rtf|odt)$/u.test(words[at + name.words.length] ?? '');
    // The first lines of short minutes are the wording of any meeting.
    return isSpecific && (isPaper(candidate.document) || (place === 'here' && name.number !== null));
  };
  const named = words.flatMap((word, at) =>
    candidates.startingWith(word).filter(({ candidate, name }) => isNamedAt(at, candidate, name)),
  );
  const numbered = [...new Set(numbersIn(text))].flatMap((number) => {
    const name = { ...readName(''), number };
    // A contract or a statute may have an appendix too, so the number alone must not reach far.
    const isNear = (each: Candidate): boolean =>
      candidates.placeOf(each, source) === 'here' ||
      (each.name.number === number && candidates.withKey(`#${number}`).length <= maxNamesakes);
    const near = new Set(
      candidates
        .withKey(`#${number}`)
        .filter(isNear)
        .map(({ document }) => document),
    );
    return filesOfListing({ name, files: [], itemNumber }, search).filter((document) => near.has(document));
  });
  return [...named.map(({ candidate }) => candidate.document), ...numbered].filter(({ file }) => file !== source?.file);
}
