// Finds the price of a decision that spends money but states no sum.
//
//   A quote of £600 had come for the trees.         The quotes were £800 from Ek and £950 from Lund.
//   Resolved that the quote be accepted.            Resolved to order the repair from Ek.
//   counts                                          both are unknown
import { detailWords, hasCue } from '../words.ts';
import { ownSpans, type Reading } from './owners.ts';
import { counted, isCounted, isPossible, type Sum, unknown } from './states.ts';
import { isAgainst, wordingIn } from './wording.ts';

/** The tagger's probability of expenditure from which the only price in a report counts. */
const minOnlyPrice = 0.6;

export function reportGivesPrice(sums: readonly Sum[], reading: Reading): Sum[] {
  const { segment, segmented } = reading.place;
  if (reading.marked || sums.some((sum) => sum.isOwn || isCounted(sum))) return [];
  const [title, own] = [wordingIn([segment.title], segmented), wordingIn(ownSpans(reading), segmented)];
  // The report on a loan or on the accounts has no prices.
  if (isAgainst(title) || (title !== 'spending' && own !== 'spending')) return [];
  const prices = sums.filter(
    (sum) => isPossible(sum) || (sum.hasSign && sum.head !== 'receipts' && !isAgainst(sum.wording)),
  );
  const [price, other] = prices;
  const isLikely = price?.wording === 'spending' && (price.tagged?.expenditure ?? 0) >= minOnlyPrice;
  const isAccepted =
    !other && ownSpans(reading).some((span) => hasCue(detailWords(segmented.lexicon).offers, segmented.folded, span));
  return prices.map(isLikely && isAccepted ? counted : unknown);
}
