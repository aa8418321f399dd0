// Reads the name of a file, the title of a paper or an entry in a list of attachments, so that they can be compared.
//
//   2024-03-12_Item3_AppendixB_RoofSurvey.pdf   →   item 3, attachment b, "roof survey"

import { memoised } from '#catalogue/memoised.ts';
import { wordList } from '#catalogue/word-lists.ts';
import { normaliseText } from '#extractors/text/normalisation.ts';
import { type NamedDate, readFileName } from '../dates/file-names.ts';

export interface Name {
  /** All its letters and digits. */
  readonly whole: string;
  /** Its number or letter as an attachment. */
  readonly number: string | null;
  /** The number of the agenda item that it names. */
  readonly item: string | null;
  /** A number in front of its words, which may be its place in a list or a house number. */
  readonly lead: string | null;
  /** The ways to read a date in digits. */
  readonly dates: readonly NamedDate[];
  /** The words and numbers that it has in brackets. */
  readonly notes: readonly string[];
  /** What it is about: its words without those numbers, a date in digits and a note in brackets. */
  readonly words: readonly string[];
  /** Those words, joined. */
  readonly subject: string;
}

const maxLength = 300;

/** File names spell "å" as "aa" or "a", and "ö" as "oe" or "o". */
const plain = (text: string): string => normaliseText(text).replaceAll(/([aou])e|(a)a/gu, '$1$2');

export const keyWords = (text: string): string[] => plain(text).match(/\p{L}+|\d+/gu) ?? [];

/** "RoofSurvey" is two words. */
const spaced = (text: string): string => text.slice(0, maxLength).replaceAll(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ');

const anyOf = (list: Parameters<typeof wordList>[0]): string =>
  [...new Set(wordList(list).map(plain))]
    .sort((one, other) => other.length - one.length)
    .map((word) => word.replaceAll('-', '[ _-]?'))
    .join('|');

const gap = '[ ._:#°-]{0,3}';
const digits = String.raw`\d{1,3}(?:\.\d{1,2}){0,2}[a-z]?`;
const labelPattern = (nouns: string, letters = ''): RegExp =>
  new RegExp(`(?<![a-z])(?:${nouns})${gap}(?:(?:nr|no|nro|n)${gap})?(${digits}${letters})(?![a-z\\d])`, 'gu');
const attachmentLabel = labelPattern(anyOf('attachments'), String.raw`|(?<![a-z])(?:[ivx]{2,4}|[a-z]\d{0,2})`);
const itemLabel = labelPattern(`${anyOf('agendaItems')}|§`);
const dateInDigits =
  /(?<!\d)(?:\d{4}[ ._-]\d\d?[ ._-]\d\d?|\d\d?[._/-]\d\d?[._/-]\d\d(?:\d\d)?|(?:19|20)\d{6})(?!\d)/gu;
const note = /[([][^()[\]]{0,80}[)\]]/gu;
const runningNumber = /^\s{0,9}(\d{1,2}(?:\.\d{1,2})?)[ ._)-]{1,4}(?=\p{L})/u;
const extension = /(?:\.(?:pdf|doc[xm]?|dotx?|rtf|odt|html?|txt|md|xml|tiff?|jpe?g|png|xlsx?|pptx?)){1,2}(?!\p{L})/giu;

/** "03." and "3" are the same. */
export const numberKey = (printed: string): string =>
  (plain(printed).match(/\d+|\p{L}+/gu) ?? []).map((part) => part.replace(/^0{1,5}(?=\d)/u, '')).join('.');

/** Both are known, and not the same. */
export const differ = (one: string | null, other: string | null): boolean =>
  one !== null && other !== null && one !== other;

/** Only English may put the month before the day. */
export const readingsIn = (dates: readonly NamedDate[], language: string): NamedDate[] =>
  dates.filter(({ order }) => order !== 'mdy' || /^(?:en|und)\b/u.test(language));

/** Some reading of one's date is one of the other's. Both are taken to put the day and the month in the same order. */
export const haveSameDate = (one: Name, other: Name, language = 'und'): boolean =>
  readingsIn(one.dates, language).some(({ order, year, month, day }) =>
    readingsIn(other.dates, language).some(
      (each) =>
        each.year === year &&
        each.month === month &&
        each.day === day &&
        (each.order === order || each.order === 'ymd' || order === 'ymd'),
    ),
  );

export const datesDiffer = (one: Name, other: Name, language = 'und'): boolean =>
  one.dates.length > 0 && other.dates.length > 0 && !haveSameDate(one, other, language);

/** "(North)" is not "(South)", but "(2)" may only count the copies of a file. */
export const notesDiffer = (one: Name, other: Name): boolean =>
  [/\d/u, /\p{L}/u].some((kind) => {
    const [own, others] = [one, other].map(({ notes }) => new Set(notes.filter((word) => kind.test(word))));
    return own !== undefined && others !== undefined && !own.isSubsetOf(others) && !others.isSubsetOf(own);
  });

export const readName = memoised((printed): Name => {
  const text = plain(spaced(printed.replaceAll(extension, '')));
  const undated = text.replaceAll(dateInDigits, ' ');
  const [number = null, item = null] = [attachmentLabel, itemLabel].map((label) => {
    const [first] = undated.matchAll(label);
    return first?.[1] && numberKey(first[1]);
  });
  const rest = undated.replaceAll(attachmentLabel, ' ').replaceAll(itemLabel, ' ').replaceAll(note, ' ');
  const [date] = text.match(dateInDigits) ?? [];
  const dates = date ? readFileName(date.replaceAll('/', '-'), 'und').readings.filter(({ day }) => day) : [];
  const lead = runningNumber.exec(rest)?.[1];
  const words = rest.replace(runningNumber, '').match(/\p{L}+|\d+/gu) ?? [];
  return {
    whole: text.replaceAll(/[^\p{L}\d]/gu, ''),
    number,
    item,
    lead: lead === undefined ? null : numberKey(lead),
    dates,
    notes: keyWords(undated.match(note)?.join() ?? ''),
    words,
    subject: words.join(''),
  };
});

/** The numbers of the attachments that a text refers to. */
export const numbersIn = (text: string): string[] =>
  Array.from(plain(text).matchAll(attachmentLabel), ([, number = '']) => numberKey(number));

/** Letters in which two forms of a word agree. */
const stemLength = 6;
const minWordLength = 3;
const fillers = new Set(wordList('fillers').map(plain));

/** The beginnings of the words that tell names apart. */
export const stemsOf = (words: readonly string[]): Set<string> =>
  new Set(
    words
      .filter((word) => /\d/u.test(word) || (word.length >= minWordLength && !fillers.has(word)))
      .map((word) => word.slice(0, stemLength)),
  );

/** Letters from which a single word is taken for a compound. */
const compoundLength = 12;

/** "Report" and "Budget" are not. */
export const isDistinctive = ({ words, subject }: Name): boolean =>
  stemsOf(words).size >= 2 || subject.length >= compoundLength;

const documentNoun = `(?:${anyOf('documents')})`;
/** A draft word with an ending, alone or joined to the noun of a document: "Drafts", "referatudkast", "conceptnotulen". */
const draftWord = new RegExp(
  String.raw`(?:(?<!\p{L})|${documentNoun}[sn]?)(?:${anyOf('drafts')})(?:e[mnrst]?|[ast])?(?:(?!\p{L})|${documentNoun})`,
  'u',
);

/** By its own name or that of its folder. "Overdraft" and "Draftsman" name none. */
export function isNamedDraft(path: string): boolean {
  const name = path.split('/').slice(-2).join('/');
  // The second spelling divides "PCDraft" and "DRAFTJune".
  const spellings = [spaced(name), spaced(name).replaceAll(/(?<=\p{Lu})(?=\p{Lu}\p{Ll})/gu, ' '), name];
  return spellings.some((spelling) => draftWord.test(plain(spelling)));
}

const editionWord = (words: string): RegExp =>
  new RegExp(String.raw`(?<!\p{L})(?:${words})(?:e[mnrst]?|[ast]s?)?(?!\p{L})`, 'u');
/** The first that a name has gives its rank. */
const editions: readonly (readonly [RegExp, number])[] = [
  [editionWord(`(?:${anyOf('negations')})[ _-]{1,3}(?:${anyOf('redactions')})`), -1],
  [editionWord(anyOf('redactions')), 2],
  [editionWord(`(?:${anyOf('negations')})[ _-]{1,3}(?:${anyOf('revisions')})`), -1],
  [editionWord(anyOf('revisions')), 1],
];
const revisionNumber = /(?<!\p{L})(?:v|ver|rev|versi\p{L}{1,2})[ ._-]?(\d\d?)(?!\d|[._-]\d\d)/u;

/** Higher for a file that is named as a later edition: "v2", above that "corrected", and then "redacted". */
export function revisionOf(path: string): number {
  const name = plain(spaced(path.split('/').slice(-2).join('/')));
  return 100 * (editions.find(([word]) => word.test(name))?.[1] ?? 0) + Number(revisionNumber.exec(name)?.[1] ?? 0);
}
