// Finds the price of a decision that spends money but states no sum.
//
//   A quote of £600 had come for the trees.         The quotes were £800 from Ek and £950 from Lund.
//   Resolved that the quote be accepted.            Resolved to order the repair from Ek.
//   counts                                          only Ek's counts

import { overlap, type Words } from '#extractors/assemble/same/claim.ts';
import { maxWithTax } from '#extractors/assemble/same/in-decision.ts';
import { contentOf, tokensOf, wordsAmong } from '#extractors/assemble/same/words.ts';
import type { PhraseMatcher } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { payeeWords } from '../payees/words.ts';
import { detailWords, hasCue } from '../words.ts';
import { ownSpans, type Reading } from './owners.ts';
import { counted, isCounted, isPossible, isReceived, type Sum, unknown } from './states.ts';
import { isAgainst, wordingIn } from './wording.ts';

/** The tagger's probability of expenditure from which the only price in a report counts. */
const minOnlyPrice = 0.6;
/** The same if the decision names a recipient, but the sentence of the price does not. */
const minUnnamedPrice = 0.3;

/** Words by which a decision says what it buys. */
const minObjectWords = 2;

export function reportGivesPrice(sums: readonly Sum[], reading: Reading): Sum[] {
  const { segment, segmented } = reading.place;
  if (reading.marked || sums.some((sum) => sum.isOwn || isCounted(sum))) return [];
  const [title, own] = [wordingIn([segment.title], segmented), wordingIn(ownSpans(reading), segmented)];
  // The report on a loan or on the accounts has no prices.
  if (isAgainst(title) || (title !== 'spending' && own !== 'spending')) return [];
  const isOfMatter = concerns(reading);
  const prices = sums.filter(
    (sum) => isPossible(sum) || (sum.hasSign && sum.head !== 'receipts' && !isAgainst(sum.wording) && isOfMatter(sum)),
  );
  const { offers, contracts } = detailWords(segmented.lexicon);
  const says = (words: PhraseMatcher<unknown>): boolean =>
    ownSpans(reading).some((span) => hasCue(words, segmented.folded, span));
  const chosen =
    own === 'spending'
      ? pricesOfPayee(prices, [offers, contracts, payeeWords(segmented.lexicon).follows].some(says))
      : [];
  if (chosen.length > 0) return prices.map((sum) => (chosen.includes(sum) ? counted(sum) : unknown(sum)));
  const [price, other] = prices;
  const isLikely = price?.wording === 'spending' && (price.tagged?.expenditure ?? 0) >= minOnlyPrice;
  const isAccepted = !other && says(offers);
  return prices.map(isLikely && isAccepted ? counted : unknown);
}

/** If a decision says what it buys, a sum that no reader took for spending needs one of those words in its sentence or title. */
function concerns(reading: Reading): (sum: Sum) => boolean {
  const { segment, segmented } = reading.place;
  const wordsIn = (span: Span): Words => contentOf(sliceOf(segmented.folded, span), segmented.lexicon);
  const tokens = ownSpans(reading).flatMap((span) => tokensOf(sliceOf(segmented.folded, span), segmented.lexicon));
  const verb = tokens.findIndex(({ role }) => role === 'money');
  const bought = verb < 0 ? [] : wordsAmong(tokens.slice(verb), 'content');
  const isAny = bought.length < minObjectWords || overlap(bought, wordsIn(segment.title));
  return (sum) => isAny || sum.payee !== undefined || sum.list !== undefined || overlap(bought, wordsIn(sum.sentence));
}

/** The one price, perhaps with and without tax, that the report gives for the recipient whom the decision names. */
function pricesOfPayee(prices: readonly Sum[], isAward: boolean): readonly Sum[] {
  const beside = prices.filter(({ payee }) => payee?.source === 'report');
  const own = beside.length > 0 ? beside : prices;
  const values = own.map(({ value }) => value);
  const isOnePrice =
    new Set(values).size === 1 ||
    (own.length === 2 && own[0]?.line === own[1]?.line && Math.max(...values) <= maxWithTax * Math.min(...values));
  const isPlain = (sum: Sum): boolean =>
    sum.payee !== undefined &&
    sum.payee.source !== 'row' &&
    !isReceived(sum) &&
    (sum.wording === 'spending' || sum.wording === 'none');
  const isLikely =
    beside.length > 0 || (isAward && own.some(({ tagged }) => (tagged?.expenditure ?? 0) >= minUnnamedPrice));
  return isOnePrice && isLikely && own.every(isPlain) ? own : [];
}
