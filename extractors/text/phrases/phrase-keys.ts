// Derives from a phrase the word keys that any match must have, so that most phrases are ruled out without a search.
//
//   phrase                             required keys             opening keys
//   (board|council) [also] approved    [appr] and [boar, coun]   boar, coun
//   [the] *udvalget                    [-lget]                   unknown
import { withoutAccents } from '../folding.ts';
import { maxWordsBetween, startsAtBoundary } from './syntax.ts';
import { keyLength, suffixMark } from './word-keys.ts';

/** A text that contains the phrase has one key of every set. The most selective set is first. */
export type RequiredKeys = readonly (readonly string[])[];

export function requiredKeysOf(phrase: string): RequiredKeys {
  const sets = hasAlternatives(phrase)
    ? [keysOfAlternatives(splitTopLevel(phrase, '|'))]
    : splitTopLevel(phrase, ' ').map(distinctKeysOf);
  return rarestFirst(sets.filter((keys) => keys !== null));
}

/** Short words are common, so sets of long keys come first. */
export function rarestFirst(sets: RequiredKeys): RequiredKeys {
  return sets.length < 2 ? sets : sets.toSorted((a, b) => shortest(b) - shortest(a) || a.length - b.length);
}

function shortest(keys: readonly string[]): number {
  return keys.reduce((least, key) => Math.min(least, key.length), Infinity);
}

/** The phrases of a language share most of their words and groups. */
const elementKeys = new Map<string, readonly string[] | null>();

function distinctKeysOf(element: string): readonly string[] | null {
  const known = elementKeys.get(element);
  if (known !== undefined) return known;
  const keys = keysOfElement(element);
  const distinct = keys && keys.length > 1 ? [...new Set(keys)] : keys;
  elementKeys.set(element, distinct);
  return distinct;
}

function keysOfAlternatives(phrases: readonly string[]): string[] | null {
  return union(phrases.map((phrase) => requiredKeysOf(phrase)[0] ?? null));
}

/** Most elements are one word without operators. */
const plainWord = /^[0-9a-zß-öø-ſ]{1,60}$/u;

function keysOfElement(element: string): string[] | null {
  if (plainWord.test(element)) return [prefixKey(element)];
  if (element.includes('\\')) return null;
  if (isGroup(element)) return keysOfAlternatives(splitTopLevel(element.slice(1, -1), '|'));
  const forms = inflections(element);
  const keys = forms && union(forms.map(keysOfWord));
  if (keys) return keys;
  const word = element.replace(/\[[^[\]]{0,80}\]$/u, '*');
  return /[(){}[\]#…]/u.test(word) ? null : keysOfWord(word);
}

/**
 * `postpone*` and `entzug*klinik` have a prefix key and `*udvalget` a suffix key, if they are long enough. Of `m/s`, the
 * longest key is taken.
 */
function keysOfWord(word: string): string[] | null {
  const keys = (word.match(/[*0-9a-zß-öø-ſ]+/gu) ?? []).flatMap((piece) => {
    const [start = '', ...afterStars] = piece.split('*');
    const end = afterStars.at(-1);
    if (end === undefined || start.length >= keyLength) return prefixKey(start);
    return end.length >= keyLength ? suffixKey(end) : [];
  });
  return keys.length === 0 ? null : keys.sort((a, b) => a.length - b.length).slice(-1);
}

/** The first word of any match has one of these keys; null if that word is unknown. */
export function openingKeysOf(phrase: string): string[] | null {
  if (hasAlternatives(phrase)) return null;
  const [first = ''] = splitTopLevel(phrase, ' ');
  if (plainWord.test(first)) return [prefixKey(first)];
  const forms = isGroup(first) ? splitTopLevel(first.slice(1, -1), '|') : inflections(first);
  if (forms) return union(forms.map(openingKeysOf));
  const [, star = '', letters = '', rest = ''] = /^(\*?)([0-9a-zß-öø-ſ]{1,60})(.{0,200})$/u.exec(first) ?? [];
  // The first word of "m/s", "m\(s\)" and "m[:]" is "m".
  const isComplete = rest === '' || /^(?:['’./:,-]|\\\(|\[[.:,-][^|]{0,20}\]$)/u.test(rest);
  if (star === '') return letters !== '' && (isComplete || letters.length >= keyLength) ? [prefixKey(letters)] : null;
  return isComplete && letters.length >= keyLength ? [suffixKey(letters)] : null;
}

/** Every match has a word with one of the keys, and at most `lead` runs of white space before that word. */
export interface AnchorKeys {
  readonly keys: readonly string[];
  /** Null if the match starts with that word. */
  readonly lead: number | null;
}

/** Null if no such keys are known. */
export function anchorKeysOf(phrase: string): AnchorKeys | null {
  const opening = startsAtBoundary(phrase) ? openingKeysOf(phrase) : null;
  if (opening) return { keys: opening, lead: null };
  if (hasAlternatives(phrase)) return null;
  const [keys] = requiredKeysOf(phrase);
  const elements = splitTopLevel(phrase, ' ');
  const count = elements.findIndex((element) => distinctKeysOf(element) === keys) + 1;
  return keys ? { keys, lead: maxSpacesIn(elements.slice(0, count).join(' ')) } : null;
}

/** No match has more runs of white space. */
function maxSpacesIn(phrase: string): number {
  const inElement = (element: string): number => {
    const inner = element.slice(1, -1);
    if (/^[([]/u.test(element) && /[)\]]$/u.test(element) && !/[()[\]]/u.test(inner)) return maxSpacesIn(inner);
    const gaps: readonly string[] = element.match(/[\s…]/gu) ?? [];
    return gaps.reduce((sum, gap) => sum + (gap === '…' ? maxWordsBetween : 1), 0);
  };
  const inBranch = (branch: string): number =>
    splitTopLevel(branch, ' ').reduce((sum, element) => sum + 1 + inElement(element), -1);
  return Math.max(...splitTopLevel(phrase, '|').map(inBranch));
}

/** True for `a|b`, but not for `(a|b)`. */
export function hasAlternatives(phrase: string): boolean {
  return phrase.includes('|') && splitTopLevel(phrase, '|').length > 1;
}

function prefixKey(word: string): string {
  return withoutAccents(word.slice(0, keyLength));
}

function suffixKey(word: string): string {
  return suffixMark + withoutAccents(word.slice(-keyLength));
}

/** Null if any set is unknown. */
function union(sets: readonly (readonly string[] | null)[]): string[] | null {
  return sets.every((keys) => keys !== null) ? ([] as string[]).concat(...sets) : null;
}

/** `*udvalg[et]` → `*udvalg`, `*udvalget`; null for anything but a word with an optional ending. */
function inflections(element: string): string[] | null {
  const [, word, ending] = /^(\*?[0-9a-zß-öø-ſ]{1,60})\[([0-9a-zß-öø-ſ]{1,20})\]$/u.exec(element) ?? [];
  return word === undefined || ending === undefined ? null : [word, word + ending];
}

/** Splits at separators outside brackets. */
function splitTopLevel(phrase: string, separator: '|' | ' '): string[] {
  if (!phrase.includes('(') && !phrase.includes('[')) return phrase.split(separator);
  const parts: string[] = [];
  let depth = 0;
  let start = 0;
  for (let at = 0; at < phrase.length; at++) {
    const character = phrase[at];
    if (character === '\\') at++;
    else if (character === '(' || character === '[') depth++;
    else if (character === ')' || character === ']') depth--;
    else if (depth === 0 && character === separator) {
      parts.push(phrase.slice(start, at));
      start = at + 1;
    }
  }
  parts.push(phrase.slice(start));
  return parts;
}

/** True for `(a|b)`, but not for `(a)(b)`. */
function isGroup(element: string): boolean {
  if (!element.startsWith('(')) return false;
  let depth = 0;
  for (let at = 0; at < element.length - 1; at++) {
    if (element[at] === '\\') at++;
    else if (element[at] === '(') depth++;
    else if (element[at] === ')' && --depth === 0) return false;
  }
  return true;
}
