// Reads the name of a file, the title of a paper or an entry in a list of attachments, so that they can be compared.
//
//   2024-03-12_Item3_AppendixB_RoofSurvey.pdf   →   item 3, attachment b, "roof survey"
import { normaliseText } from '../../../extractors/text/normalisation.ts';
import { memoised } from '../../memoised.ts';
import { wordList } from '../../word-lists.ts';

export interface Name {
  /** All its letters and digits. */
  readonly whole: string;
  /** Its number or letter as an attachment. */
  readonly number: string | null;
  /** The number of the agenda item that it names. */
  readonly item: string | null;
  /** The digits of a date in it, sorted, because names put its parts in any order. */
  readonly date: string | null;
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

const anyOf = (list: 'drafts' | 'attachments' | 'agendaItems'): string =>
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
const runningNumber = /^\s{0,9}\d{1,2}(?:\.\d{1,2})?[ ._)-]{1,4}(?=\p{L})/u;
const extension = /(?:\.(?:pdf|doc[xm]?|dotx?|rtf|odt|html?|txt|md|xml|tiff?|jpe?g|png|xlsx?|pptx?)){1,2}(?!\p{L})/giu;

/** "03." and "3" are the same. */
export const numberKey = (printed: string): string =>
  (plain(printed).match(/\d+|\p{L}+/gu) ?? []).map((part) => part.replace(/^0{1,5}(?=\d)/u, '')).join('.');

const dateKey = (printed: string | undefined): string | null =>
  printed === undefined
    ? null
    : [...printed.replace(/(?<!\d)(?:19|20)(?=\d\d)/u, '').replaceAll(/[^1-9]/gu, '')].sort().join('');

/** Both are known, and not the same. */
export const differ = (one: string | null, other: string | null): boolean =>
  one !== null && other !== null && one !== other;

export const readName = memoised((printed): Name => {
  const text = plain(spaced(printed.replaceAll(extension, '')));
  const undated = text.replaceAll(dateInDigits, ' ');
  const [number = null, item = null] = [attachmentLabel, itemLabel].map((label) => {
    const [first] = undated.matchAll(label);
    return first?.[1] && numberKey(first[1]);
  });
  const rest = undated.replaceAll(attachmentLabel, ' ').replaceAll(itemLabel, ' ').replaceAll(note, ' ');
  const date = dateKey(text.match(dateInDigits)?.[0]);
  const words = rest.replace(runningNumber, '').match(/\p{L}+|\d+/gu) ?? [];
  return { whole: text.replaceAll(/[^\p{L}\d]/gu, ''), number, item, date, words, subject: words.join('') };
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

const draftWord = new RegExp(anyOf('drafts'), 'u');

/** By its own name or that of its folder. It only decides between versions, so a part of a word is enough. */
export const isNamedDraft = (path: string): boolean => draftWord.test(plain(path.split('/').slice(-2).join('/')));
