// The steps that settle the state of a decision's sums, after the readers have given each a first one in `kinds.ts`.
import { oneColumnCounts } from './columns.ts';
import { changeCoversContract } from './contracts.ts';
import {
  grossCoversNet,
  mentionCountsOnce,
  totalCoversPeriod,
  wholeCoversBreakdown,
  wholeCoversShare,
} from './counted-once.ts';
import {
  amendmentMayBeLost,
  bidInSaleIsIncome,
  correctionIsNoPayment,
  limitIsNoSpending,
  newRateIsNoPayment,
  superiorDecides,
  wordsRuleOut,
} from './doubts.ts';
import { oneOfferCounts } from './offer-tables.ts';
import type { Reading } from './owners.ts';
import { rowsAreAlike, tableNeedsApproval } from './payment-tables.ts';
import { reportGivesPrice } from './reported-prices.ts';
import { rivalsGiveWay } from './rivals.ts';
import { sameSentenceSameKind } from './same-sentences.ts';
import type { Sum } from './states.ts';
import { statedSumCoversRows, totalAmongRows, totalFollowsParts, totalPrecedesParts } from './totals.ts';

/** Given a decision's sums in printed order, returns those that it has judged, in their new state. */
type Step = (sums: readonly Sum[], reading: Reading) => readonly Sum[];

/** In the order in which they are applied. `--explain` shows the name of the last one that changed a sum. */
export const sumSteps: Readonly<Record<string, Step>> = {
  // Which sums does the decision approve?
  sameSentenceSameKind,
  oneOfferCounts,
  rowsAreAlike,
  reportGivesPrice,
  // Which of them may not be spent?
  tableNeedsApproval,
  wordsRuleOut,
  limitIsNoSpending,
  newRateIsNoPayment,
  correctionIsNoPayment,
  bidInSaleIsIncome,
  superiorDecides,
  amendmentMayBeLost,
  // Which of them are the same money?
  changeCoversContract,
  wholeCoversBreakdown,
  mentionCountsOnce,
  totalCoversPeriod,
  wholeCoversShare,
  oneColumnCounts,
  grossCoversNet,
  totalAmongRows,
  totalFollowsParts,
  totalPrecedesParts,
  statedSumCoversRows,
  rivalsGiveWay,
};

export function afterSteps(first: readonly Sum[], reading: Reading): readonly Sum[] {
  if (first.length === 0) return first;
  return Object.entries(sumSteps).reduce((sums, [reason, step]) => {
    const shown = sums.filter(({ isRepeat }) => !isRepeat);
    const judged = new Map(step(shown, reading).map((sum) => [sum.start, sum]));
    return sums.map((sum) => {
      const next = judged.get(sum.start) ?? sum;
      const isChanged = next.state !== sum.state || next.coveredBy !== sum.coveredBy;
      return isChanged ? { ...next, reason } : next;
    });
  }, first);
}
