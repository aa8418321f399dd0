// Reduces the text of an item to its words, and to a few keys under which a nearly equal text finds it.
import type { DatabaseSync } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import { tokenReader } from '#catalogue/token-reader.ts';
import { rules } from '../rules.ts';

/** The hashes of the distinct words and numbers of a text, in ascending order. */
export type Wording = Uint32Array;

/** A shorter word says little, but a number may be all that tells two reports apart. */
const tokensOf = tokenReader(/[\p{L}\p{M}]{1,100}|\p{N}{1,30}/gu, (token) =>
  token.length > 3 || /\p{N}/u.test(token) ? crc32(token.toLowerCase()) : 0,
);

const hashesOf = (text: string): number[] => tokensOf(text).filter((hash) => hash !== 0);

export const wordingOf = (text: string): Wording => Uint32Array.from(new Set(hashesOf(text))).sort();

/** The number of words that both have. */
export function sharedWords(one: Wording, other: Wording): number {
  let shared = 0;
  for (let at = 0, to = 0; at < one.length && to < other.length;) {
    const difference = (one[at] as number) - (other[to] as number);
    if (difference === 0) shared += 1;
    if (difference <= 0) at += 1;
    if (difference >= 0) to += 1;
  }
  return shared;
}

const wordsPerPhrase = 4;
const keptPhrases = 3;

/** The phrases with the lowest hashes. Texts that share four phrases in five lack a common one once in a hundred. */
export function phraseKeysOf(text: string): number[] {
  const hashes = hashesOf(text);
  if (hashes.length < rules.comparedWords) return [];
  const phrases = new Uint32Array(hashes.length - wordsPerPhrase + 1);
  for (let at = 0; at < phrases.length; at++)
    for (let word = 0; word < wordsPerPhrase; word++)
      phrases[at] = Math.imul((phrases[at] as number) ^ (hashes[at + word] as number), 0x9e3779b1);
  return [...new Set(phrases.sort().subarray(0, keptPhrases))];
}

/** Characters that are enough to know a text again. */
const maxLength = 20_000;

/** Returns a reader of an item's title and text. What each body adds to a paper is left out, if enough remains. */
export function paperReader(db: DatabaseSync): (item: { readonly id: string; readonly title: string }) => string {
  const sections = db.prepare(
    `SELECT group_concat(text, ' ' ORDER BY position) AS whole,
        group_concat(text, ' ' ORDER BY position) FILTER (WHERE role NOT IN ('decision', 'dissent')) AS paper
      FROM sections WHERE item = ? AND +role NOT IN ('history', 'attachments')`,
  );
  return ({ id, title }) => {
    const { whole, paper } = sections.get(id) as Record<'whole' | 'paper', string | null>;
    const isEnough = (paper ?? '').split(/\s/u, 2 * rules.comparedWords).length === 2 * rules.comparedWords;
    return `${title}\n${(isEnough ? paper : whole) ?? ''}`.slice(0, maxLength);
  };
}
