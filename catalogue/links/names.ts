// Normalises names to keys that match across spellings.
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import { memoised } from '../memoised.ts';

/** Conventional ASCII transliterations. */
const spelledOut: ReadonlyMap<string, string> = new Map([
  ['ø', 'oe'],
  ['ö', 'oe'],
  ['å', 'aa'],
  ['æ', 'ae'],
  ['ä', 'ae'],
  ['ü', 'ue'],
  ['œ', 'oe'],
  ['ß', 'ss'],
  ['ð', 'd'],
  ['þ', 'th'],
  ['ł', 'l'],
  ['đ', 'd'],
]);

/** Names are truncated to this many characters. */
const longestName = 200;

/** Names and titles recur in every meeting, but longer texts would only fill the cache. */
const longestCached = 40;

/**
 * The words of a name in lowercase, with diacritics transliterated or removed: `Søren J. Müller-Holm` →
 * soeren, j, mueller, holm. Distinct names stay distinct: `Moe` is not `Mo`.
 */
export function nameWords(name: string): string[] {
  return name.length <= longestCached ? [...cachedWords(name)] : wordsIn(name.slice(0, longestName));
}

function wordsIn(name: string): string[] {
  const lower = name.normalize('NFC').toLowerCase();
  const spelled = Array.from(lower, (letter) => spelledOut.get(letter) ?? letter).join('');
  return withoutDiacritics(spelled).match(/[\p{L}\p{N}]+/gu) ?? [];
}

const cachedWords = memoised(wordsIn);

/** A slug for ids: `Klithede Kommune` → `klithede-kommune`. */
export const slug = (name: string): string => slugOf(name.slice(0, longestName));

const slugOf = memoised((name) => nameWords(name).join('-'));
