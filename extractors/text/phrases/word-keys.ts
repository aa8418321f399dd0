// Encodes the first and last four letters of each word of folded text as integer keys.
//
//   the board élu   →   the  boar  -oard  elu
//
// Different words may share a key, so keys can rule a phrase out but never confirm it.
import { accentless, isLetterAt } from '../folding.ts';
import { hashOf, IntegerIndex } from '../integer-index.ts';
import { memoised } from '../memoised.ts';

/** Letters in a key. A shorter word is its own prefix key and has no suffix key. */
export const keyLength = 4;

/** Precedes a suffix key in its written form. */
export const suffixMark = '-';

const letterBits = 6;
const suffixBit = 1 << (letterBits * keyLength);

/** One more than the highest character code that `isLetterAt` accepts. */
const alphabetEnd = 0x180;

/** The letters a to z and the digits have their own codes; all other letters share the rest. */
const [firstLetter, firstDigit, firstOther, codeCount] = [1, 27, 37, 1 << letterBits];

/** The code of each letter, ignoring accents. Other characters have 0. */
const codes = Uint8Array.from({ length: alphabetEnd }, (_, code) => {
  const letter = String.fromCharCode(code);
  if (!isLetterAt(letter, 0)) return 0;
  const bare = accentless(letter);
  if (/[a-z]/u.test(bare)) return bare.charCodeAt(0) - 0x61 + firstLetter;
  return /\d/u.test(bare) ? Number(bare) + firstDigit : firstOther + (code % (codeCount - firstOther));
});

function codeAt(folded: string, at: number): number {
  const code = at < folded.length ? folded.charCodeAt(at) : 0;
  return code < alphabetEnd ? (codes[code] ?? 0) : 0;
}

/** Encodes a written key, such as "boar" or "-oard". */
export function keyNumber(written: string): number {
  const isSuffix = written.startsWith(suffixMark);
  return keysAt(written, Number(isSuffix))[Number(isSuffix)] ?? 0;
}

/** The prefix and suffix key of the word that starts at an offset; 0 if it has none. */
export function keysAt(folded: string, start: number): readonly number[] {
  const list: number[] = [];
  appendKeys(folded, start, list);
  return list;
}

/** Returns the end of the word. */
function appendKeys(folded: string, start: number, list: number[]): number {
  let prefix = 0;
  let suffix = 0;
  let at = start;
  for (let code = codeAt(folded, at); code > 0; code = codeAt(folded, ++at)) {
    if (at - start < keyLength) prefix |= code << (letterBits * (at - start));
    suffix = ((suffix << letterBits) | code) & (suffixBit - 1);
  }
  list.push(prefix, at - start >= keyLength ? suffix | suffixBit : 0);
  return at;
}

/** The keys of a text, or a view of those of a slice of it. */
export interface WordKeys {
  /** The text or slice. */
  readonly folded: string;
  /** Where the slice starts in the whole text. */
  readonly offset: number;
  /** Where each word of the whole text starts. */
  readonly starts: readonly number[];
  /** The prefix and suffix key of each of those words. */
  readonly list: readonly number[];
  /** The words of the slice; `to` is exclusive. */
  readonly from: number;
  readonly to: number;
}

function encode(folded: string): WordKeys {
  const starts: number[] = [];
  const list: number[] = [];
  for (let at = 0; at < folded.length; at++) {
    if (codeAt(folded, at) === 0) continue;
    starts.push(at);
    at = appendKeys(folded, at, list);
  }
  return { folded, offset: 0, starts, list, from: 0, to: starts.length };
}

export const noKeys: WordKeys = encode('');

/** Callers try many matchers on one sentence. */
const cache: (WordKeys | undefined)[] = Array.from({ length: 256 });

/** Returns `known` if those are the keys of this text. */
export function wordKeys(folded: string, known?: WordKeys): WordKeys {
  if (known?.folded === folded) return known;
  const { length } = folded;
  if (length === 0) return noKeys;
  // Hashing every character would take as long as encoding.
  const sample = folded.charCodeAt(0) + 3 * folded.charCodeAt(length >> 1) + 7 * folded.charCodeAt(length - 1);
  const slot = (31 * length + sample) % cache.length;
  const cached = cache[slot];
  const keys = cached?.folded === folded ? cached : encode(folded);
  cache[slot] = keys;
  return keys;
}

/** The text that was sliced last. */
let document: WordKeys | null = null;

/** The keys of a slice. The whole text is encoded only once. */
export function wordKeysWithin(folded: string, start: number, end: number): WordKeys {
  const slice = folded.slice(start, end);
  if (isInsideWord(folded, start) || isInsideWord(folded, end)) return wordKeys(slice);
  if (document?.folded !== folded) document = encode(folded);
  const { starts, list } = document;
  return { folded: slice, offset: start, starts, list, from: firstFrom(starts, start), to: firstFrom(starts, end) };
}

/** The index of the first word that starts at or after an offset of the text. */
export function wordFrom(keys: WordKeys, at: number): number {
  return at === 0 ? keys.from : firstFrom(keys.starts, keys.offset + at);
}

function isInsideWord(folded: string, at: number): boolean {
  return isLetterAt(folded, at - 1) && isLetterAt(folded, at);
}

/** The index of the first of the ascending numbers that is at least `least`. */
function firstFrom(numbers: readonly number[], least: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((numbers[middle] ?? 0) < least) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** From this many words on, a text that is searched often is indexed. */
const manyWords = 200;

export function isIndexed({ from, to }: WordKeys): boolean {
  return to - from >= manyWords;
}

type WordsByKey = ReadonlyMap<number, readonly number[]>;

/** Indexing a text takes about as long as scanning it this many times, and most are searched for a few phrases only. */
const scansPerIndex = 24;

interface LongText {
  scannedWords: number;
  byKey: WordsByKey | null;
}

const longTextOf = memoised((_: WordKeys): LongText => ({ scannedWords: 0, byKey: null }));

function countScan(text: WordKeys, state: LongText, words: number): void {
  state.scannedWords += words;
  if (state.scannedWords > scansPerIndex * (text.to - text.from)) state.byKey = wordsByKey(text);
}

function wordsByKey({ list, from, to }: WordKeys): WordsByKey {
  const byKey = new Map<number, number[]>();
  for (let at = 2 * from; at < 2 * to; at++) {
    const key = list[at] ?? 0;
    const words = byKey.get(key);
    if (words) words.push(at >> 1);
    else byKey.set(key, [at >> 1]);
  }
  return byKey;
}

/** The hash buckets of the text that `hasKey` saw last are those that hold the current generation. */
const buckets = new Int32Array(2 ** 13);
let bucketed: WordKeys | null = null;
let generation = 0;

/** True if a word of the text has the key. In a short text, a false positive is possible. */
export function hasKey(keys: WordKeys, key: number): boolean {
  const { list, from, to } = keys;
  if (isIndexed(keys)) {
    const state = longTextOf(keys);
    if (state.byKey) return state.byKey.has(key);
    let at = 2 * from;
    while (at < 2 * to && list[at] !== key) at++;
    countScan(keys, state, (at >> 1) - from);
    return at < 2 * to;
  }
  if (keys !== bucketed) {
    bucketed = keys;
    generation = (generation + 1) | 0;
    for (let at = 2 * from; at < 2 * to; at++) buckets[hashOf(list[at] ?? 0) & (buckets.length - 1)] = generation;
  }
  return buckets[hashOf(key) & (buckets.length - 1)] === generation;
}

/** Finds the words that have any of some keys. */
export class KeySet {
  readonly #keys: readonly number[];
  readonly #index: IntegerIndex;

  constructor(written: readonly string[]) {
    this.#keys = written.map(keyNumber);
    this.#index = new IntegerIndex(this.#keys);
  }

  /** True if it has the prefix or suffix key of the word with this index. */
  hasWord({ list }: WordKeys, word: number): boolean {
    return this.#index.indexOf(list[2 * word] ?? 0) >= 0 || this.#index.indexOf(list[2 * word + 1] ?? 0) >= 0;
  }

  /** The index of the first such word from `from` on; `to` if there is none. */
  scan({ list, to }: WordKeys, from: number): number {
    return this.#index.nextIn(list, 2 * from, 2 * to) >> 1;
  }

  /** Like `scan`, but uses the index of a long text that has one. */
  nextWord(text: WordKeys, from: number): number {
    if (!isIndexed(text)) return this.scan(text, from);
    const state = longTextOf(text);
    const { byKey } = state;
    if (!byKey) {
      const word = this.scan(text, from);
      countScan(text, state, word - from);
      return word;
    }
    let next = text.to;
    for (const key of this.#keys) {
      const words = byKey.get(key);
      if (words) next = Math.min(next, words[firstFrom(words, from)] ?? next);
    }
    return next;
  }
}
