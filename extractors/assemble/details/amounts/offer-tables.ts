// Counts at most one row of a table of competing offers.
//
//   Tenders:
//   Ek Play        £18,640      counts
//   Lund Leisure   £21,115
//   Resolved to accept the tender of Ek Play.
import { sliceOf } from '#extractors/text/span.ts';
import { isListed, tablesAmong } from './lists.ts';
import { namesPayments, ownSpans, type Reading, statesOtherSum } from './owners.ts';
import { counted, isPossible, notSpent, type Sum, unknown } from './states.ts';
import { wordingIn } from './wording.ts';

export function oneOfferCounts(sums: readonly Sum[], reading: Reading): Sum[] {
  const stated = statedAmong(sums);
  return tablesAmong(sums).flatMap((table) =>
    listsOffers(table, stated, reading) ? withChosenOffer(table, stated, reading) : [],
  );
}

/** The decision's own sums, apart from the rows of lists. */
export const statedAmong = (sums: readonly Sum[]): Sum[] => sums.filter((sum) => sum.isOwn && !isListed(sum));

/** Its head says so, or the decision states the sum of a row that is not the total. */
export function listsOffers(table: readonly Sum[], stated: readonly Sum[], reading: Reading): boolean {
  if (reading.marked || table.some(({ isOwn, head }) => isOwn || head === 'payments') || namesPayments(reading))
    return false;
  return table[0]?.head === 'offers' || (statesOtherSum(stated, table) && repeatsRow(stated, table));
}

function repeatsRow(stated: readonly Sum[], table: readonly Sum[]): boolean {
  return stated.some((sum) => table.some(({ value }) => value === sum.value));
}

/** If the decision names neither a sum nor one bidder, the rows are unknown. */
function withChosenOffer(table: readonly Sum[], stated: readonly Sum[], reading: Reading): Sum[] {
  if (repeatsRow(stated, table)) return table.map(notSpent);
  const { segmented } = reading.place;
  const text = ownSpans(reading)
    .map((span) => sliceOf(segmented.folded, span))
    .join(' ');
  const named = table.filter(({ line }) => {
    const [bidder] = /\p{L}[\p{L}&' -]{3,60}\p{L}/u.exec(sliceOf(segmented.folded, line)) ?? [];
    return bidder !== undefined && text.includes(bidder);
  });
  if (named.length !== 1 || stated.length > 0) return table.map(unknown);
  const spends = wordingIn(ownSpans(reading), segmented) === 'spending';
  return table.map((row) =>
    !named.includes(row) ? notSpent(row) : spends && isPossible(row) ? counted(row) : unknown(row),
  );
}
