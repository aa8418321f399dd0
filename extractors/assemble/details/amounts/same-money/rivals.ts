// Pairs the counted sums of a decision with others that may answer the same "how much?".
import { sharedLength } from '#extractors/annotations/spans.ts';
import { namesGrants, wordsOfName } from '#extractors/assemble/details/payees/mentions.ts';
import { sentencesOf } from '#extractors/assemble/details/place.ts';
import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import type { Claim } from '#extractors/assemble/same/claim.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { rankNamedIn } from '#extractors/parse/decisions/main-motions.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { totalOf } from '../arithmetic.ts';
import { isListed } from '../lists.ts';
import type { Reading } from '../owners.ts';
import { isCounted, isPossible, type Sum } from '../states.ts';
import { isAgainst, wordingIn } from '../wording.ts';
import { beside, claimOf, figuresOf, payeesIn, tied, tiedTo } from './claims.ts';
import { labelOf } from './totals.ts';

const countedInProse = (sums: readonly Sum[]): Sum[] => sums.filter((sum) => isCounted(sum) && !isListed(sum));
const leadOf = ({ clause, start }: Sum): Span => ({ start: clause.start, end: start });

/** Of a sum's states beside each of its rivals, the first that differs. A model's kind stands. */
const weakest = (sum: Sum, states: readonly Sum[]): Sum => (!sum.isGiven && states.find((each) => each !== sum)) || sum;

/** "to award the contract for $80,000 and to appropriate ~$85,000~" */
export function contractAndBudget(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const { contracts, cover } = detailWords(segmented.lexicon);
  const sure = sums.filter((sum) => sum.isOwn && isCounted(sum));
  const budgets = sure.filter((sum) => hasCue(cover, segmented.folded, leadOf(sum)));
  const price = sure.find((sum) => !budgets.includes(sum) && hasCue(contracts, segmented.folded, sum.clause));
  return price ? budgets.map((sum) => weakest(sum, [tiedTo(sum, price, 'alternative')])) : [];
}

/** "£500 towards a roof, which will cost ~£12,000~", unlike "to grant £500 and to buy a mower costing £900". */
export function grantAndCost(sums: readonly Sum[], { place }: Reading): Sum[] {
  const { folded, lexicon } = place.segmented;
  const { costs, shares } = detailWords(lexicon);
  const isShareOf = (grant: Sum, cost: Sum): boolean => {
    const later = grant.start > cost.start ? grant : cost;
    const isAdded = lexicon.language.general.and.includes(wordsOfName(sliceOf(folded, later.clause))[0] ?? '');
    // "a cost of £900 with a contribution of £350": the words that lead to the grant end the clause of the cost.
    const lead = grant.clause.start === cost.clause.end ? cost.end : grant.clause.start;
    const isShare = hasCue(shares, folded, { start: lead, end: grant.clause.end });
    if (isAdded && later.clause.start > later.sentence.start) return isShare && later === grant;
    const isRemark =
      grant.payee !== undefined && grant.clause.end === cost.clause.start && labelOf(cost, place.segmented) !== 'total';
    return isShare || isRemark || namesGrants(grant.clause, place) || namesGrants(place.segment.title, place);
  };
  const isCost = (sum: Sum): boolean => hasCue(costs, folded, sum.clause) && !hasCue(shares, folded, leadOf(sum));
  const grants = sums.filter((sum) => sum.isOwn && !isListed(sum) && isPossible(sum));
  return countedInProse(sums)
    .filter(isCost)
    .map((cost) => {
      const own = grants.filter((grant) => grant.value !== cost.value && isShareOf(grant, cost));
      return weakest(
        cost,
        own.map((grant) => tiedTo(cost, grant, 'cost')),
      );
    });
}

/** The sums before a larger total may be parts of it, even if they do not add up. */
export function totalAndEarlierSums(all: readonly Sum[], { place }: Reading): Sum[] {
  const sums = countedInProse(all).filter(({ isGiven }) => !isGiven);
  const [total, other] = sums.filter((sum) => labelOf(sum, place.segmented) === 'total');
  if (!total || other) return [];
  const parts = sums.filter(({ start }) => start < total.start);
  const value = totalOf(parts);
  if (value >= total.value) return [];
  return parts.map((part) => beside(part, total, tied(figuresOf(total), figuresOf({ value }), 'parts')));
}

/** Beside a stated sum or approved payments, another in the report may be what was asked for, and one in the motion what was amended. */
export function decisionAndProposal(sums: readonly Sum[], { place }: Reading): Sum[] {
  if (!sums.some(isCounted)) return [];
  const { decision, passages, segmented } = place;
  const { folded, lexicon } = segmented;
  const isInText = (sum: Sum): boolean => sharedLength([sum], passages) > 0;
  const inText = sums.filter(isInText);
  const outside = sums.filter((sum) => isCounted(sum) && !isInText(sum));
  if (outside.length === 0) return [];
  // "An amendment to grant £200 was carried.", below a recommendation to grant £400.
  const last = sentencesOf(place, passages).at(-1);
  const isAmendment = last && rankNamedIn(sliceOf(folded, last), lexicon) === 'amendment';
  const [amended] = inText;
  if (isAmendment && amended && outcomeIn(segmented, [last])?.outcome === 'adopted')
    return outside
      .filter((sum) => !isListed(sum) && inText.every(({ value }) => sum.value !== value))
      .map((sum) => weakest(sum, [tiedTo(sum, amended, 'alternative')]));
  const isStated = (sum: Sum): boolean => (decision.outcome === 'adopted-amended' ? isInText(sum) : sum.isOwn);
  const stated = sums.find((sum) => (isStated(sum) || sum.head === 'payments') && isCounted(sum));
  const printed = new Set(moneyIn(decision.text, lexicon).map(({ value }) => value));
  // "The committee granted £100.", below a recommendation to grant £150.
  const mayAmend = ({ isProposed, value }: Sum): boolean =>
    isProposed === true &&
    decision.outcome === 'adopted-amended' &&
    outside.some((sum) => sum.value < 2 * value && value < 2 * sum.value);
  const decided = inText.filter(
    (sum) =>
      (isPossible(sum) || mayAmend(sum)) &&
      rankNamedIn(sliceOf(folded, sum.sentence), lexicon) !== 'amendment' &&
      !isAgainst(sum.wording) &&
      !hasCue(detailWords(lexicon).further, folded, sum.sentence),
  );
  const named = (sum: Sum): Claim => ({ ...figuresOf(sum), payee: payeesIn('sentence', [sum], segmented) });
  return outside.map((sum) => {
    if (stated && !isListed(sum) && !isStated(sum)) return weakest(sum, [tiedTo(sum, stated, 'alternative')]);
    // A short recommendation looks like a row.
    const isMoved = (!isListed(sum) || (sum.isOwn && sum.head === undefined)) && !printed.has(sum.value);
    const later = isMoved ? decided : [];
    return weakest(
      sum,
      later.map((each) => beside(sum, each, tied(named(each), named(sum), 'alternative'))),
    );
  });
}

/** "to buy the tractor for $48,750 and try to bargain the dealer down to ~$45,900~": its own verb spends nothing. */
export function priceAndBargain(all: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  return countedInProse(all).map((sum, at, sums) => {
    const price = sums[at - 1];
    if (price?.clause.end !== sum.clause.start) return sum;
    if (!hasCue(detailWords(segmented.lexicon).substance, segmented.folded, leadOf(sum))) return sum;
    const claim = claimOf(sum, segmented);
    if (wordingIn([sum.clause], segmented) !== 'none' || claim.purpose.length > 0) return sum;
    return weakest(sum, [beside(sum, price, tied(claimOf(price, segmented), claim, 'bargain'))]);
  });
}
