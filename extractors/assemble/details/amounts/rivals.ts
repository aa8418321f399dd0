// Checks that the counted sums of a decision are not rivals. Where two may answer "how much?", the weaker one is unknown.
import { sharedLength } from '../../../annotations/spans.ts';
import { moneyIn } from '../../../parse/amounts/amounts.ts';
import { rankNamedIn } from '../../../parse/decisions/main-motions.ts';
import { outcomeIn } from '../../../parse/decisions/outcome.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { compare } from '../../same/compare.ts';
import { namesGrants, wordsOfName } from '../payees/mentions.ts';
import { sentencesOf } from '../place.ts';
import { agreesInPart, leavesOutPoints } from '../points.ts';
import { detailWords, hasCue } from '../words.ts';
import { maxTax, totalOf } from './arithmetic.ts';
import { claimOf } from './claims.ts';
import { isContingency } from './contracts.ts';
import { isListed } from './lists.ts';
import type { Reading } from './owners.ts';
import { doubted, isCounted, isPossible, type Sum } from './states.ts';
import { labelOf } from './totals.ts';
import { isAgainst, wordingIn } from './wording.ts';

/** Given all sums of a decision, returns those that give way to another. */
type Rivalry = (sums: readonly Sum[], reading: Reading) => readonly Sum[];

const rivalries: readonly Rivalry[] = [
  budgetBesideContract,
  costBesideGrant,
  partsBesideTotal,
  proposalBesideDecision,
  priceBesidePrice,
  pointBesideAgreed,
  contingencyWithoutPrice,
];

/** A model's kind stands. */
export function rivalsGiveWay(all: readonly Sum[], reading: Reading): readonly Sum[] {
  return rivalries.reduce((sums, rivalry) => {
    const weaker = sums.some(isCounted) ? rivalry(sums, reading) : [];
    return sums.map((sum) => (weaker.includes(sum) && !sum.isGiven ? doubted(sum) : sum));
  }, all);
}

const countedInProse = (sums: readonly Sum[]): Sum[] => sums.filter((sum) => isCounted(sum) && !isListed(sum));
const leadOf = ({ clause, start }: Sum): Span => ({ start: clause.start, end: start });

/** "to award the contract for $80,000 and to appropriate ~$85,000~" */
function budgetBesideContract(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const { contracts, cover } = detailWords(segmented.lexicon);
  const sure = sums.filter((sum) => sum.isOwn && isCounted(sum));
  const budgets = sure.filter((sum) => hasCue(cover, segmented.folded, leadOf(sum)));
  return sure.some((sum) => !budgets.includes(sum) && hasCue(contracts, segmented.folded, sum.clause)) ? budgets : [];
}

/** "£500 towards a roof, which will cost ~£12,000~", unlike "to grant £500 and to buy a mower costing £900". */
function costBesideGrant(sums: readonly Sum[], { place }: Reading): Sum[] {
  const { folded, lexicon } = place.segmented;
  const { costs, shares } = detailWords(lexicon);
  const isShareOf = (grant: Sum, cost: Sum): boolean => {
    const later = grant.start > cost.start ? grant : cost;
    const isAdded = lexicon.language.general.and.includes(wordsOfName(sliceOf(folded, later.clause))[0] ?? '');
    const isShare = hasCue(shares, folded, grant.clause);
    if (isAdded && later.clause.start > later.sentence.start) return isShare && later === grant;
    const isRemark =
      grant.payee !== undefined && grant.clause.end === cost.clause.start && labelOf(cost, place.segmented) !== 'total';
    return isShare || isRemark || namesGrants(grant.clause, place) || namesGrants(place.segment.title, place);
  };
  const isCost = (sum: Sum): boolean => hasCue(costs, folded, sum.clause) && !hasCue(shares, folded, leadOf(sum));
  const grants = sums.filter((sum) => sum.isOwn && !isListed(sum) && isPossible(sum));
  return countedInProse(sums).filter(
    (cost) => isCost(cost) && grants.some((grant) => grant.value < cost.value && isShareOf(grant, cost)),
  );
}

/** The sums before a larger total may be parts of it, even if they do not add up. */
function partsBesideTotal(all: readonly Sum[], { place }: Reading): Sum[] {
  const sums = countedInProse(all).filter(({ isGiven }) => !isGiven);
  const [total, other] = sums.filter((sum) => labelOf(sum, place.segmented) === 'total');
  if (!total || other) return [];
  const parts = sums.filter(({ start }) => start < total.start);
  return totalOf(parts) < total.value ? parts : [];
}

/** Beside a stated sum or approved payments, another in the report may be what was asked for, and one in the motion what was amended. */
function proposalBesideDecision(sums: readonly Sum[], { place }: Reading): Sum[] {
  const { decision, passages, segmented } = place;
  const isInText = (sum: Sum): boolean => sharedLength([sum], passages) > 0;
  const inText = sums.filter(isInText);
  const printed = new Set(moneyIn(decision.text, segmented.lexicon).map(({ value }) => value));
  const proposed = sums.filter((sum) => !isListed(sum) && !isInText(sum));
  // "An amendment to grant £200 was carried.", below a recommendation to grant £400.
  const last = sentencesOf(place, passages).at(-1);
  const isAmendment = last && rankNamedIn(sliceOf(segmented.folded, last), segmented.lexicon) === 'amendment';
  if (isAmendment && inText.length > 0 && outcomeIn(segmented, [last])?.outcome === 'adopted')
    return proposed.filter(({ value }) => inText.every((sum) => sum.value !== value));
  const isStated = (sum: Sum): boolean => (decision.outcome === 'adopted-amended' ? isInText(sum) : sum.isOwn);
  const hasStated = sums.some((sum) => (isStated(sum) || sum.head === 'payments') && isCounted(sum));
  // "The committee granted £100.", below a recommendation to grant £150.
  const replaces = (sum: Sum, proposal: Sum): boolean =>
    isPossible(sum) &&
    rankNamedIn(sliceOf(segmented.folded, sum.sentence), segmented.lexicon) !== 'amendment' &&
    !isAgainst(sum.wording) &&
    !printed.has(proposal.value) &&
    !havePayeesOfTheirOwn(sum, proposal, segmented.folded) &&
    !hasCue(detailWords(segmented.lexicon).further, segmented.folded, sum.sentence);
  // A short recommendation looks like a row.
  const moved = sums.filter((sum) => !isInText(sum) && (!isListed(sum) || (sum.isOwn && sum.head === undefined)));
  return [
    ...proposed.filter((sum) => hasStated && !isStated(sum)),
    ...moved.filter((sum) => inText.some((each) => replaces(each, sum))),
  ];
}

function havePayeesOfTheirOwn(one: Sum, other: Sum, folded: string): boolean {
  const [first, second] = [one, other].map(({ payee, sentence }) =>
    payee && sharedLength([payee], [sentence]) > 0 ? sliceOf(folded, payee) : undefined,
  );
  return first !== undefined && second !== undefined && !first.includes(second) && !second.includes(first);
}

/** "to buy the tractor for $48,750 and try to bargain the dealer down to ~$45,900~": its own verb spends nothing. */
function priceBesidePrice(all: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  return countedInProse(all).filter((sum, at, sums) => {
    const price = sums[at - 1];
    if (price?.clause.end !== sum.clause.start || sum.value >= price.value || maxTax * sum.value < price.value)
      return false;
    const hasVerb = hasCue(detailWords(segmented.lexicon).substance, segmented.folded, leadOf(sum));
    const claim = claimOf(sum, segmented);
    const isBare = wordingIn([sum.clause], segmented) === 'none' && claim.purpose.length === 0;
    return hasVerb && isBare && compare(claimOf(price, segmented), claim, { within: 'sentence' }).verdict === 'unsure';
  });
}

/** "Point 1 approved. Point 2 postponed.": the operative text has the agreed points, and the others are left in the report. */
function pointBesideAgreed(sums: readonly Sum[], { place }: Reading): Sum[] {
  const outside = sums.filter(({ isOwn, head }) => !isOwn && head !== 'payments');
  const proposed = sums.filter(
    (sum) => isCounted(sum) && sum.head !== 'payments' && sharedLength([sum], place.passages) === 0,
  );
  if (outside.length + proposed.length > 0 && leavesOutPoints(place)) return outside;
  // Nothing says which of them was left out.
  return proposed.length > 1 && agreesInPart(place) ? proposed : [];
}

/** A contingency is not spent unless the price is. */
function contingencyWithoutPrice(sums: readonly Sum[], reading: Reading): Sum[] {
  const sure = sums.filter(isCounted);
  return sure.filter((sum) => isContingency(sum, sums, reading) && !sure.some(({ value }) => value > sum.value));
}
