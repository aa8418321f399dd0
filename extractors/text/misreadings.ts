// Decides whether OCR may have made one word of another.
//
//   lindbloch, lindblooh      winter, viinter      k2abc, kzabc
import { looksAlike } from './look-alikes.ts';

/** Letters that a word needs before one, two and three of them may be misread. */
const misreadLetters = [3, 5, 9];

/** Two characters that are read for one. Names spell "ø" as "oe" and "å" as "aa", and OCR loses the diacritic. */
const splitLetters: ReadonlyMap<string, string> = new Map(
  Object.entries({ rn: 'm', in: 'm', ni: 'm', vv: 'w', vi: 'w', cl: 'd', li: 'h', oe: 'o', ae: 'a', ue: 'u', aa: 'a' }),
);

/** A narrow stroke, which OCR doubles or drops, or the second letter of "oe" and "aa". */
function isEasilyAdded(word: string, at: number): boolean {
  const pair = word.slice(Math.max(0, at - 1), at + 1);
  return /[il1]$|^[il1]t$|^(?:[aou]e|aa)$/u.test(pair);
}

/** In the distance between two words, a look-alike counts 1 and any other edit counts this. */
const otherEdit = 2;

/**
 * Takes words in lowercase, without diacritics. Longer words may differ more. Names that differ in another letter than a
 * look-alike are often those of different people or places, so such a letter is allowed only if `isSupported`.
 */
export function mayBeMisread(one: string, other: string, isSupported: boolean): boolean {
  const { length } = one.length < other.length ? one : other;
  const limit = misreadLetters.filter((needed) => length >= needed).length;
  if (Math.abs(one.length - other.length) > limit) return false;
  return isWithin(one, other, limit, isSupported ? otherEdit : Infinity);
}

/** A weighted edit distance. The limit is small, so trying each edit at the first difference is quick. */
function isWithin(one: string, other: string, limit: number, editCost: number): boolean {
  if (limit < 0) return false;
  if (one === other) return true;
  let at = 0;
  while (one[at] === other[at]) at++;
  const skipping = (own: number, others: number, cost: number): boolean =>
    isWithin(one.slice(at + own), other.slice(at + others), limit - cost, editCost);
  const isSplit = (long: string, short: string): boolean =>
    at < short.length && splitLetters.get(long.slice(at, at + 2)) === short[at];
  const costOfExtra = (word: string): number => (isEasilyAdded(word, at) ? 1 : editCost);
  const [letter, otherLetter] = [one.charAt(at), other.charAt(at)];
  // A digit for a letter cannot be another spelling of a name.
  const cost = Number(/\d/u.test(letter) === /\d/u.test(otherLetter));
  return (
    (letter !== '' && otherLetter !== '' && skipping(1, 1, looksAlike(letter, otherLetter) ? cost : editCost)) ||
    (letter !== '' && skipping(1, 0, costOfExtra(one))) ||
    (otherLetter !== '' && skipping(0, 1, costOfExtra(other))) ||
    (isSplit(one, other) && skipping(2, 1, 1)) ||
    (isSplit(other, one) && skipping(1, 2, 1))
  );
}
