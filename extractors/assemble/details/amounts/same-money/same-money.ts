// Counts the money of one decision once. Each pairing finds sums that the print ties together, and `compare` judges them.
import type { Reading } from '../owners.ts';
import { type Sum, withJudged } from '../states.ts';
import { changeAndContract } from './changes.ts';
import { paymentAndOtherCells } from './columns.ts';
import { equalSums, grossAndNet, neighbours, priceAndAllPeriods, wholeAndBreakdown } from './paragraphs.ts';
import {
  contractAndBudget,
  decisionAndProposal,
  grantAndCost,
  priceAndBargain,
  totalAndEarlierSums,
} from './rivals.ts';
import { statedSumAndRows, totalAndPartsAbove, totalAndPartsBelow, totalAndRowsAround } from './totals.ts';

/** A sum that one pairing has left out is no part or rival in the next. */
const pairings: readonly ((sums: readonly Sum[], reading: Reading) => readonly Sum[])[] = [
  changeAndContract,
  wholeAndBreakdown,
  equalSums,
  priceAndAllPeriods,
  neighbours,
  paymentAndOtherCells,
  grossAndNet,
  totalAndRowsAround,
  totalAndPartsAbove,
  totalAndPartsBelow,
  statedSumAndRows,
  contractAndBudget,
  grantAndCost,
  totalAndEarlierSums,
  decisionAndProposal,
  priceAndBargain,
];

export function sameMoney(first: readonly Sum[], reading: Reading): readonly Sum[] {
  return pairings.reduce((sums, pairing) => withJudged(sums, (shown) => pairing(shown, reading), 'sameMoney'), first);
}
