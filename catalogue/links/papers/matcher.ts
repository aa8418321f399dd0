// Compares an entry in a list of attachments with the names of a document. A link needs one of the stronger matches.
// A weaker one is enough to withhold the file of a closed attachment, because a person can release it.
import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import type { Listing } from './documents.ts';
import { datesDiffer, differ, isDistinctive, keyWords, type Name, notesDiffer, readName, stemsOf } from './names.ts';

export type Listed = Pick<Listing, 'name' | 'files' | 'itemNumber'> & Partial<Pick<Listing, 'reference' | 'itemTitle'>>;

export interface PaperNames {
  /** Of its file. */
  readonly name: Name;
  readonly titles: readonly Name[];
  /** The number of the item that its name or folder gives. */
  readonly item: string | null;
  readonly language: string;
}

/** From the strongest to the weakest. */
export const matches = {
  fileName: 0,
  reference: 1,
  numberAndName: 2,
  name: 3,
  title: 4,
  numberAndPart: 5,
  number: 6,
  /** The same name, whatever the numbers and notes around it say. */
  looseName: 7,
  looseTitle: 8,
  sharedWords: 9,
  /** The same number, and one of the two has no words of its own. */
  looseNumber: 10,
  /** One shared word, or shared words with another date. */
  doubtfulWords: 11,
  /** The same number, with other words. */
  doubtfulNumber: 12,
} as const;
export type Match = (typeof matches)[keyof typeof matches];

/** Every way in which they match, the strongest first. `language` is that of the minutes. */
export function* matchesOf(listed: Listed, paper: PaperNames, language: string): Generator<Match, undefined> {
  const certain = differ(listed.itemNumber, paper.item) ? null : certainMatch(listed, paper, language);
  if (certain !== null) yield certain;
  const stems = specificStems(listed.name, language);
  const hasSubject = (other: Name): boolean => haveSameSubject(other, listed.name) && !datesDiffer(other, listed.name);
  const number = readName(listed.reference ?? '').whole;
  const names = [paper.name, ...paper.titles];
  const hasReference = number !== '' && names.some(({ whole }) => whole.includes(number));
  if (listed.files.includes(paper.name.whole) || hasSubject(paper.name) || hasReference) yield matches.looseName;
  if (paper.titles.some((title) => hasSubject(title) && (haveSameNumber(title, listed.name) || stems.size > 0)))
    yield matches.looseTitle;
  const similar = names.flatMap(
    (other) => similarity(listed.name, stems, other, other === paper.name, paper.language) ?? [],
  );
  yield* similar.sort((one, other) => one - other);
}

const haveSameSubject = (one: Name, other: Name): boolean => one.subject !== '' && one.subject === other.subject;
export const haveSameNumber = (one: Name, other: Name): boolean => one.number !== null && one.number === other.number;

/** Nothing in the names contradicts it. */
function certainMatch(
  { name: listed, files, itemNumber, reference }: Listed,
  { name, titles }: PaperNames,
  language: string,
): Match | null {
  if (files.includes(name.whole)) return matches.fileName;
  if (reference && [name, ...titles].some((each) => printsNumber(each, readName(reference)))) return matches.reference;
  const isOther = (other: Name): boolean =>
    differ(listed.number, other.number) ||
    notesDiffer(listed, other) ||
    // A file's name may begin with the number of its item.
    (differ(listed.lead, other.lead) && other.lead !== itemNumber);
  if (isOther(name) || datesDiffer(listed, name, language)) return null;
  const named = [name, ...titles].filter((each) => !isOther(each));
  const numbered = named.filter((each) => haveSameNumber(each, listed));
  const hasSubject = (other: Name): boolean => haveSameSubject(other, listed);
  if (numbered.some(hasSubject)) return matches.numberAndName;
  if (hasSubject(name)) return matches.name;
  if (isDistinctive(listed) && named.some(hasSubject)) return matches.title;
  const own = stemsOf(listed.words);
  const others = numbered.map(({ words }) => stemsOf(words)).filter(({ size }) => size > 0);
  if (own.size === 0 || others.length === 0) return numbered.length > 0 ? matches.number : null;
  return others.some((stems) => stems.isSubsetOf(own) || own.isSubsetOf(stems)) ? matches.numberAndPart : null;
}

/** "Dok.nr.: 2012-200782" has the document number "2012-200782". */
const printsNumber = ({ words }: Name, reference: Name): boolean =>
  longNumbersIn(reference).length > 0 && ` ${words.join(' ')} `.includes(` ${reference.words.join(' ')} `);

/** The share of the shorter name's words that two names must have in common. */
export const minShare = 0.6;

function similarity(
  listed: Name,
  stems: ReadonlySet<string>,
  other: Name,
  isFileName: boolean,
  language: string,
): Match | null {
  if (differ(yearIn(other), yearIn(listed))) return null;
  // The list may give the attachment's own date, and the file's name that of the meeting.
  const hasOtherDate = datesDiffer(other, listed);
  const words = hasOtherDate ? matches.doubtfulWords : matches.sharedWords;
  const own = specificStems(other, language);
  const [shared, fewer] = [own.intersection(stems).size, Math.min(own.size, stems.size)];
  if (haveSameNumber(other, listed) && shared > 0) return words;
  if (haveSameNumber(other, listed)) return fewer === 0 && !hasOtherDate ? matches.looseNumber : matches.doubtfulNumber;
  // A line at the top of a paper may be any sentence.
  if (!isFileName)
    return shared >= Math.max(2, minShare * (shared === stems.size ? 1 : Math.max(own.size, stems.size)))
      ? words
      : null;
  if (shared < Math.max(1, minShare * fewer)) return null;
  return shared >= 2 || own.size === 1 ? words : matches.doubtfulWords;
}

export const yearIn = ({ words }: Name): string | null =>
  words.find((word) => /^(?:1[6-9]|20)\d\d$/u.test(word)) ?? null;

const commonStems = memoised((language) =>
  stemsOf([...wordList('common', language), ...wordList('common', 'en')].flatMap(keyWords)),
);

/** Without numbers, and without the words that any minutes use. */
export const specificStems = (name: Name, language: string): ReadonlySet<string> =>
  stemsIn(language)(name.words.join(' '));

const stemsIn = memoised((language) =>
  memoised((words) => stemsOf(words.split(' ').filter((word) => !/\d/u.test(word))).difference(commonStems(language))),
);

/** The longer numbers of a name, by which a document number is looked up. */
export const longNumbersIn = ({ words }: Name): string[] =>
  words.filter((word) => /^(?!(?:19|20)\d\d$)\d{4}/u.test(word));
