// Normalises names to keys that match across spellings.
import { withoutDiacritics } from '../../extractors/text/normalisation.ts';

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

/**
 * The words of a name in lowercase, with diacritics transliterated or removed: `Søren J. Müller-Holm` →
 * soeren, j, mueller, holm. Distinct names stay distinct: `Moe` is not `Mo`.
 */
export function nameWords(name: string): string[] {
  const lower = name.slice(0, longestName).normalize('NFC').toLowerCase();
  const spelled = Array.from(lower, (letter) => spelledOut.get(letter) ?? letter).join('');
  return withoutDiacritics(spelled).match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** A slug for ids: `Klithede Kommune` → `klithede-kommune`. */
export function slug(name: string): string {
  return nameWords(name).join('-');
}
