// Finds the price of a decision that spends money but states no sum.
//
//   A quote of £600 had come for the trees.         The quotes were £800 from Ek and £950 from Lund.
//   Resolved that the quote be accepted.            Resolved to order the repair from Ek.
//   counts                                          both are unknown
import { sureKind } from '../../../../schemas/decision.ts';
import { detailWords, hasCue } from '../words.ts';
import { mayCount } from './kinds.ts';
import { ownSpans, type Reading } from './owners.ts';
import { isPossible, isSure, type Sum, undecided } from './weights.ts';
import { isAgainst, wordingIn } from './wording.ts';

/** The tagger's probability of expenditure from which the only price in a report counts. */
const minOnlyPrice = 0.6;

/** Given a decision's sums, raises `spent` for the prices in its report. */
export function admitReportedPrices(sums: readonly Sum[], reading: Reading): void {
  const { segment, segmented } = reading.place;
  if (sums.length === 0 || sums.some((sum) => sum.isOwn || isSure(sum))) return;
  if (![[segment.title], ownSpans(reading)].some((spans) => wordingIn(spans, segmented) === 'spending')) return;
  // The report on a loan or on the accounts has no prices.
  if (isAgainst(wordingIn([segment.title], segmented))) return;
  for (const sum of sums) if (sum.hasSign && sum.head !== 'receipts' && !isAgainst(sum.wording)) sum.spent = undecided;
  const [price, other] = sums.filter(isPossible);
  const isLikely = price?.wording === 'spending' && (price.tagged?.expenditure ?? 0) >= minOnlyPrice;
  const isAccepted =
    !other && ownSpans(reading).some((span) => hasCue(detailWords(segmented.lexicon).offers, segmented.folded, span));
  if (isLikely && isAccepted && mayCount(price, reading)) price.spent = sureKind;
}
