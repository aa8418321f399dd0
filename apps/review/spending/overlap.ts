// Detects amounts of one decision that may be the same money, so that they must not be added up.
//
//   … estimated at €31,000 a year, or €124,000 for the four years of the contract.
import { partsOf } from '#extractors/assemble/details/amounts/arithmetic.ts';
import { bareClaim } from '#extractors/assemble/same/claim.ts';
import { compare } from '#extractors/assemble/same/compare.ts';

interface Printed {
  readonly value: number;
  readonly verbatim: string;
  /** The table row or the words around it. */
  readonly line: string;
}

/** More amounts than this are a list of payments, in which one is a multiple of another by chance. */
const maxAlternatives = 4;

/** In a longer list, neighbours that repeat or add up to each other are suspect from this value on. */
const minInstalment = 1000;

/** Takes the amounts in printed order. True if one may be a total, a multiple or another way to state the others. */
export function mayOverlap(amounts: readonly Printed[]): boolean {
  const sum = (part: readonly Printed[]): number => part.reduce((total, { value }) => total + Math.abs(value), 0);
  const isFew = amounts.length <= maxAlternatives;
  return amounts.some((amount, at) => {
    const addsUpTo = (parts: readonly Printed[]): boolean =>
      compare(bareClaim(sum([amount])), bareClaim(sum(parts)), { within: 'decision', tie: 'parts' }).verdict === 'same';
    // Its parts stand directly before or after it, also among other amounts.
    const sides = [amounts.slice(0, at), amounts.slice(at + 1).reverse()];
    const hasParts = (isFew || amount.value >= minInstalment) && sides.some((side) => partsOf(amount.value, side) > 0);
    const isTotal = hasParts || addsUpTo(amounts.toSpliced(at, 1)) || (at > 1 && addsUpTo(amounts.slice(0, at)));
    const repeats = (other: Printed): boolean => {
      const isInSentence = ![amount.verbatim, ''].includes(other.verbatim) && amount.line.includes(other.verbatim);
      const isSuspect = isFew || (isInSentence && Math.min(amount.value, other.value) >= minInstalment);
      const within = isFew && isInSentence ? 'sentence' : 'decision';
      return isSuspect && compare(bareClaim(amount.value), bareClaim(other.value), { within }).verdict === 'unsure';
    };
    return isTotal || amounts.slice(at + 1).some(repeats);
  });
}
