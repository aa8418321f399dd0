// The steps that settle the state of a decision's sums, after the readers have given each a first one in `kinds.ts`.
import {
  amendmentMayBeLost,
  bidInSaleIsIncome,
  budgetIsNoSpending,
  contingencyNeedsPrice,
  correctionIsNoPayment,
  limitIsNoSpending,
  newRateIsNoPayment,
  pointMayBeLeftOut,
  superiorDecides,
  wordsRuleOut,
} from './doubts.ts';
import { grantsAreApproved } from './grant-tables.ts';
import { oneOfferCounts } from './offer-tables.ts';
import type { Reading } from './owners.ts';
import { rowsAreAlike, tableNeedsApproval } from './payment-tables.ts';
import { lostProposalIsNoSpending, proposalMayReplace } from './proposals.ts';
import { reportGivesPrice } from './reported-prices.ts';
import { sameMoney } from './same-money/same-money.ts';
import { sameSentenceSameKind } from './same-sentences.ts';
import { type Sum, withJudged } from './states.ts';

/** Given a decision's sums in printed order, returns those that it has judged, in their new state. */
type Step = (sums: readonly Sum[], reading: Reading) => readonly Sum[];

/** For a step that goes by word lists or by the look of a list. The model of proposed sums, or a table's head, knows better. */
function unlessRead(step: Step): Step {
  return (sums, reading) => step(sums, reading).filter(({ isProposed, grant }) => !isProposed && !grant);
}

/** In the order in which they are applied. `--explain` names the last one that changed a sum, or the row of `compare`. */
export const sumSteps: Readonly<Record<string, Step>> = {
  // Which sums does the decision approve?
  sameSentenceSameKind: unlessRead(sameSentenceSameKind),
  oneOfferCounts: unlessRead(oneOfferCounts),
  rowsAreAlike: unlessRead(rowsAreAlike),
  reportGivesPrice,
  grantsAreApproved,
  // Which of them may not be spent?
  tableNeedsApproval: unlessRead(tableNeedsApproval),
  wordsRuleOut,
  limitIsNoSpending: unlessRead(limitIsNoSpending),
  budgetIsNoSpending: unlessRead(budgetIsNoSpending),
  newRateIsNoPayment: unlessRead(newRateIsNoPayment),
  correctionIsNoPayment,
  bidInSaleIsIncome,
  superiorDecides,
  amendmentMayBeLost,
  lostProposalIsNoSpending,
  // Which of them are the same money?
  sameMoney,
  // Which of the rest need another sum or point to be approved?
  pointMayBeLeftOut,
  proposalMayReplace,
  contingencyNeedsPrice,
};

export function afterSteps(first: readonly Sum[], reading: Reading): readonly Sum[] {
  if (first.length === 0) return first;
  return Object.entries(sumSteps).reduce(
    (sums, [name, step]) => withJudged(sums, (shown) => step(shown, reading), name),
    first,
  );
}
