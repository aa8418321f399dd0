// The rows of the table in `compare.ts` for the sums of one decision.
import { is } from './claim.ts';
import { type Answer, different, first, type Pair, second, unsure } from './pair.ts';

/** A price with tax is at most this many times as high. */
export const maxWithTax = 1.3;
/** The share of its rows that a total must reach if it does not add up, as happens when a row is misread. */
const minTotalShare = 0.7;
/** The most periods whose total a decision prints: ten years of months. */
const maxPeriods = 120;

export const inDecision = {
  otherCell: (p) => p.tie === 'cell' && first,

  // A total may be rounded by a cent.
  addsUp: (p) => p.tie === 'parts' && Math.abs(p.a.cents - p.b.cents) <= 1 && first,
  calledTotal: (p) => p.tie === 'parts' && isCalledTotal(p) && first,
  possibleTotal: (p) => p.tie === 'parts' && reachesParts(p) && unsure,

  included: (p) => p.tie === 'included' && p.b.cents < p.a.cents && first,
  netPrice: (p) => p.tie === 'tax' && isLittleLess(p) && first,
  changedContract: (p) => p.tie === 'change' && is(p.b, 'whole') && first,
  possibleContract: (p) => p.tie === 'change' && p.b.cents > p.a.cents && unsure,
  rate: (p) => p.tie === 'aside' && p.b.cents < p.a.cents && unsure,
  wholeCost: (p) => p.tie === 'cost' && p.b.cents >= p.a.cents && unsure,
  lowerPrice: (p) => p.tie === 'bargain' && isLittleLess(p) && unsure,
  alternative: (p) => p.tie === 'alternative' && unsure,
  otherFigure: (p) => p.tie !== undefined && different,

  mention: (p) => isInDecision(p) && p.isEqual && first,
  allPeriods: (p) => isInDecision(p) && isForAllPeriods(p) && second,
  otherMeasure: (p) => isInDecision(p) && (mayMeasureAgain(p) ? unsure : different),
} satisfies Record<string, (pair: Pair) => Answer | false>;

const isInDecision = ({ within }: Pair): boolean => within === 'sentence' || within === 'decision';
const isLittleLess = ({ a, b }: Pair): boolean => b.cents < a.cents && a.cents <= maxWithTax * b.cents;
const reachesParts = ({ a, b }: Pair): boolean => a.cents >= minTotalShare * b.cents;

/** A row that is far too large may be a balance, or the total of several lists. */
function isCalledTotal(p: Pair): boolean {
  const { a, b } = p;
  if (!is(a, 'total') || (is(a, 'row') && minTotalShare * a.cents > b.cents)) return false;
  return reachesParts(p) || is(a, 'closing');
}

/** "£40 per month, or £480 in all" */
function isForAllPeriods({ a, b, within }: Pair): boolean {
  const periods = Math.round(b.cents / a.cents);
  const isMultiple = periods > 1 && periods <= maxPeriods && Math.abs(periods * a.cents - b.cents) < 100;
  return within === 'sentence' && isMultiple && a.period !== undefined && b.period !== a.period;
}

/** One may be the other with tax, or for several years. */
function mayMeasureAgain({ a, b, within }: Pair): boolean {
  const [low, high] = [Math.min(a.cents, b.cents), Math.max(a.cents, b.cents)];
  return high % low === 0 || (within === 'sentence' && (high <= maxWithTax * low || high >= 2 * low));
}
