// Splits a printed name into given names and surname, and compares the forms of one name.
import { skeletonOf } from '#extractors/text/look-alikes.ts';
import { liesWithin, withinOneEdit } from '#extractors/text/similarity.ts';
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';
import { nameWords } from './names.ts';
import { rules } from './rules.ts';

/** A name of one word has it as `family`, although it may be a first name. */
export interface NameForm {
  /** All words but the titles, which is equal for "Cllr Anna HOLM" and "Holm, Anna". */
  readonly key: string;
  /** Without particles such as "van". */
  readonly given: readonly string[];
  readonly family: string;
}

const titles = new Set(wordList('titles').flatMap(nameWords));
const particles = new Set(wordList('particles').flatMap(nameWords));

/** Null if the name has no word of two letters. */
export const nameForm = memoised((name): NameForm | null => {
  const printed = nameWords(givenNamesFirst(name));
  // "Mayor" may be a surname, so the last word is never a title.
  printed.splice(0, printed.slice(0, -1).findLastIndex((word) => titles.has(word)) + 1);
  // A first letter is an initial, although "v." is a particle in the middle of a name.
  const given = printed.slice(0, -1).filter((word, at) => !particles.has(word) || (at === 0 && word.length === 1));
  const family = printed.at(-1);
  return family === undefined || printed.every(({ length }) => length < 2)
    ? null
    : { key: printed.join(' '), given, family };
});

/** "Holm, Anna" → "Anna Holm". After the comma, "Jr." and titles such as "Mayor" are no given names. */
function givenNamesFirst(name: string): string {
  const [surname = '', given, third] = name.split(',');
  if (given === undefined || third !== undefined || nameWords(surname).every(({ length }) => length < 2)) return name;
  if (/^\s*(?:[js]r|i{2,3})\b/i.test(given)) return name;
  return nameWords(given).every((word) => titles.has(word)) ? surname : `${given} ${surname}`;
}

/** 2 for `Jens Hansen`, 1 for `J. Hansen` and `Jens H.`, 0 for `Hansen` and `Jens`. */
export function fullness({ given: [first], family }: NameForm): 0 | 1 | 2 {
  if (first === undefined) return 0;
  return first.length > 1 && family.length > 1 ? 2 : 1;
}

export const wordsOf = ({ given, family }: NameForm): string[] => [...given, family];

/** True if `short` is `full` with initials or omitted middle names: `J. Hansen`, `Jens P. Hansen`. */
export function abbreviates(short: NameForm, full: NameForm): boolean {
  const [first = '', ...middle] = short.given;
  const [fullFirst = '', ...fullMiddle] = full.given;
  // `P. Jens Hansen` may go by `Jens Hansen`.
  const isMiddleName = first.length === 1 && fullFirst.length > 1 && middle.join() === full.given.join();
  const fits = isMiddleName || (fitsWord(first, fullFirst) && liesWithin(middle, fullMiddle, fitsWord));
  return short.family === full.family && fits;
}

/** True if `short` may stand for `full`: its surname, its first name, or a form with initials. */
export function standsFor(short: NameForm, full: NameForm): boolean {
  const [first] = short.given;
  if (first === undefined)
    return short.family === full.family || (fullness(full) > 0 && short.family === full.given[0]);
  // `Jens H.`, and `Hansen J.` in a list that puts the surname first.
  if (short.family.length === 1)
    return (
      (first === full.given[0] &&
        wordsOf(full)
          .slice(1)
          .some((word) => word.startsWith(short.family))) ||
      (first === full.family && (full.given[0] ?? '').startsWith(short.family))
    );
  return abbreviates(short, full);
}

/** The same for two printed names. */
export function mayStandFor(short: string, full: string): boolean {
  const [one, other] = [nameForm(short), nameForm(full)];
  return one !== null && other !== null && standsFor(one, other);
}

/** True if `short` omits a part of a long name: `Ana García` and `García López` for `Ana García López`. */
export function omitsPart(short: NameForm, full: NameForm): boolean {
  return short.given.length < full.given.length && liesWithin(wordsOf(short), wordsOf(full), (a, b) => a === b);
}

/** Letters that a first name must lose to be a nickname, so that `Jan` does not stand for `Jane`. */
const minClipped = 2;

/** `Chris Holm` for `Christopher Holm`, and `Kathy` for `Kathleen`. */
export function isClipped(short: NameForm, full: NameForm): boolean {
  const [first = '', whole = ''] = [short.given[0], full.given[0]];
  return (
    short.family === full.family &&
    first.length >= 3 &&
    whole.length >= first.length + minClipped &&
    whole.startsWith(first.replace(/(?<=.{4})(?:y|ie)$/u, ''))
  );
}

function fitsWord(word: string, full: string): boolean {
  return word === full || (word.length === 1 && full.startsWith(word));
}

/** The same but for doubled letters, a silent h or an umlaut: `Mathiesen`, `Mattiesen`; `Alan Müller`, `Allan Muller`. */
export function isRespelled(one: NameForm, other: NameForm): boolean {
  const reduced = ({ key }: NameForm): string => key.replaceAll(/\Bh|(?<=[aou])e\B/g, '').replaceAll(/(.)\1/g, '$1');
  return one.key.length >= rules.minFuzzyLength && reduced(one) === reduced(other);
}

/** The same given names, and one letter added, lost or changed after the first of a long surname. */
export function isMistyped(one: NameForm, other: NameForm): boolean {
  return (
    one.given.join() === other.given.join() &&
    Math.max(one.family.length, other.family.length) >= rules.minFuzzyWord &&
    one.family[0] === other.family[0] &&
    withinOneEdit(one.family, other.family)
  );
}

/** Letters of a surname in which two that change places do not make another name, as they do in `Lein` and `Lien`. */
const minSwapped = 5;

/** The same first name in full, and two neighbouring letters swapped after the first of the surname. */
export function isTransposed(one: NameForm, other: NameForm): boolean {
  const isComparable =
    fullness(one) === 2 && one.family.length >= minSwapped && one.given.join() === other.given.join();
  return isComparable && hasSwappedLetters(one.family, other.family);
}

export function hasSwappedLetters(word: string, other: string): boolean {
  const at = word.split('').findIndex((letter, index) => letter !== other[index]);
  return at > 0 && other === word.slice(0, at) + word.charAt(at + 1) + word[at] + word.slice(at + 2);
}

/** True if two names differ in one letter that is easily misread, or in `rn` for `m`. */
export function isOneMisread(one: readonly string[], other: readonly string[]): boolean {
  if (one.length !== other.length || one.join('').length < rules.minFuzzyLength) return false;
  const differing = one.flatMap((word, at) => (word === other[at] ? [] : [[word, other[at] ?? ''] as const]));
  const [pair, ...more] = differing;
  return pair !== undefined && more.length === 0 && isMisreadWord(...pair);
}

function isMisreadWord(one: string, other: string): boolean {
  if (one.length !== other.length) return one.replaceAll('rn', 'm') === other.replaceAll('rn', 'm');
  const at = Array.from(one).flatMap((letter, index) => (letter === other[index] ? [] : [index]));
  return at.length === 1 && skeletonOf(one) === skeletonOf(other);
}
