// Reduces a document to two sets of hashes that identify its template, and compares such fingerprints.
//
//   "Elm Park Council met on 4 May:"    wording: "Elm Park Council met", "Park Council met on" … "on 0 May :"
//                                       names:   "elm park", "park council"
//
// Only the canonical text is used. A scan therefore matches its digital twin, and a stored document can be matched
// without its pages. Profiles contain these hashes, so changing them needs a new profile format.

import type { Layout } from '#extractors/layout/model.ts';
import { templateLimits } from '#schemas/learning/template.ts';

/** Both sets are sorted. */
export interface Fingerprint {
  readonly wording: Int32Array;
  readonly names: Int32Array;
}

export const hashRange = 2 ** 24;

/** Characters used of the running headers and footers (about one page's worth), and of the body. */
const furnitureLength = 200;
const bodyLength = 40_000;

/** Shorter sequences are common to all minutes of a language. */
const shingleLength = 4;

/** Smaller sets count as this large, so that two nearly empty documents do not match by a few stock phrases. */
const minWording = 60;
const minNames = 20;

export function fingerprintOf({ text }: Pick<Layout, 'text'>): Fingerprint {
  const [body = '', furniture = ''] = text.split('\f', 2);
  const sample = `${furniture.slice(0, furnitureLength)}\n${body.slice(0, bodyLength)}`;
  // OCR often loses diacritics.
  const plain = sample.normalize('NFD').replace(/[\u0300-\u036f]/g, '');
  return {
    wording: firstHashes(shingles(plain), templateLimits.wording),
    names: firstHashes(namesIn(plain), templateLimits.names),
  };
}

/** Case, punctuation and paragraph breaks belong to a template; the values of numbers do not. */
function* shingles(text: string): Iterable<number> {
  const tokens: string[] = [];
  for (const token of text.match(/\d{1,20}|\p{L}{1,60}|[^ ]/gu) ?? [])
    if (tokens.push(isDigit(token.charCodeAt(0)) ? '0' : token) >= shingleLength)
      yield hashOf(tokens, tokens.length - shingleLength);
}

const isDigit = (code: number): boolean => code >= 0x30 && code <= 0x39;

/** Two capitalised words, or one that is a list entry: informal minutes have only first names ("Present: Ida, Tom"). */
const name = /(?<!\p{L})\p{Lu}\p{L}{1,60} (?=(\p{Lu}\p{L}{1,60}))|(?<=[,:;/&] )\p{Lu}\p{L}{1,60}(?=[,;]| \(|\.?\n)/gu;

function* namesIn(text: string): Iterable<number> {
  for (const [first, second = ''] of text.matchAll(name)) yield hashOf([`${first}${second}`.toLowerCase()], 0);
}

function firstHashes(features: Iterable<number>, count: number): Int32Array {
  const hashes = new Set<number>();
  for (const feature of features) if (hashes.add(feature).size === count) break;
  return Int32Array.from(hashes).sort();
}

/** FNV-1a of the words from `start`, joined by spaces, XOR-folded to 24 bits. */
function hashOf(words: readonly string[], start: number): number {
  let hash = 0x811c9dc5 | 0;
  for (let next = start; next < words.length; next += 1) {
    const word = words[next] ?? '';
    if (next > start) hash = Math.imul(hash ^ 0x20, 0x01000193);
    for (let at = 0; at < word.length; at += 1) hash = Math.imul(hash ^ word.charCodeAt(at), 0x01000193);
  }
  return ((hash >>> 24) ^ hash) & (hashRange - 1);
}

/** From 0 to 1, with three decimals: the mean cosine similarity of the two sets. */
export function fingerprintSimilarity(one: Fingerprint, other: Fingerprint): number {
  const names = cosine(one.names, other.names, minNames);
  const mean = (names + cosine(one.wording, other.wording, minWording)) / 2;
  // The same wording with many names and hardly any in common is another organisation that uses the same software.
  const ceiling = Math.min(one.names.length, other.names.length) >= minNames ? 2 * names : 1;
  return Math.round(1000 * Math.min(mean, ceiling)) / 1000;
}

function cosine(one: Int32Array, other: Int32Array, minSize: number): number {
  let shared = 0;
  for (let left = 0, right = 0; left < one.length && right < other.length;) {
    const difference = (one[left] ?? 0) - (other[right] ?? 0);
    if (difference === 0) shared += 1;
    if (difference <= 0) left += 1;
    if (difference >= 0) right += 1;
  }
  return shared / Math.sqrt(Math.max(minSize, one.length) * Math.max(minSize, other.length));
}
