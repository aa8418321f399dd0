// Counts at most one row of a table of competing offers.
//
//   Tenders:
//   Ek Play        £18,640      counts
//   Lund Leisure   £21,115
//   Resolved to accept the tender of Ek Play.
import { sureKind } from '../../../../schemas/decision.ts';
import { sliceOf } from '../../../text/span.ts';
import { mayCount } from './kinds.ts';
import { namesPayments, ownSpans, type Reading, statesOtherSum } from './owners.ts';
import { isPossible, type Sum, undecided } from './weights.ts';
import { wordingIn } from './wording.ts';

/** Its head says so, or the decision states the sum of a row that is not the total. `stated` are the decision's own sums. */
export function listsOffers(table: readonly Sum[], stated: readonly Sum[], reading: Reading): boolean {
  if (table.some(({ isOwn, head }) => isOwn || head === 'payments') || namesPayments(reading)) return false;
  return table[0]?.head === 'offers' || (statesOtherSum(stated, table) && repeatsRow(stated, table));
}

function repeatsRow(stated: readonly Sum[], table: readonly Sum[]): boolean {
  return stated.some((sum) => table.some(({ value }) => value === sum.value));
}

/** Sets `spent` for the rows. If the decision names neither a sum nor one bidder, they are unknown. */
export function chooseOffer(table: readonly Sum[], stated: readonly Sum[], reading: Reading): void {
  const { segmented } = reading.place;
  const text = ownSpans(reading)
    .map((span) => sliceOf(segmented.folded, span))
    .join(' ');
  const named = table.filter(({ line }) => {
    const [bidder] = /\p{L}[\p{L}&' -]{3,60}\p{L}/u.exec(sliceOf(segmented.folded, line)) ?? [];
    return bidder !== undefined && text.includes(bidder);
  });
  const isChosen = named.length === 1 && stated.length === 0;
  const spends = wordingIn(ownSpans(reading), segmented) === 'spending';
  for (const row of table) {
    if (repeatsRow(stated, table) || (isChosen && !named.includes(row))) row.spent = 0;
    else row.spent = isChosen && spends && isPossible(row) && mayCount(row, reading) ? sureKind : undecided;
  }
}
