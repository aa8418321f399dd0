// Finds the sums that would count, but whose place among the others makes them doubtful. It needs no words.
import type { Grant } from './amounts.ts';

/** The values of `amounts.doubt`. */
export type AmountDoubt = 'the item has this sum twice' | "far above the body's other sums";

/** A sum is far above the others if it is this many times all the smaller ones together. */
const outlierFactor = 5;
/** Fewer decisions with smaller sums do not show what is usual. */
const minUsual = 8;
/** More large sums than this are usual themselves. */
const maxOutliers = 3;

/** Takes the grants of one organization that no other decision repeats, in printed order. Confirmed ones are never doubtful. */
export function doubtfulGrants(grants: readonly Grant[]): Map<string, AmountDoubt> {
  const doubts = new Map<string, AmountDoubt>();
  for (const equal of Map.groupBy(grants, ({ item, sum }) => `${item.id} ${sum}`).values())
    for (const { id } of repeatsAmong(equal)) doubts.set(id, 'the item has this sum twice');
  const single = grants.filter(({ id }) => !doubts.has(id));
  for (const own of Map.groupBy(single, ({ item, currency }) => `${item.bodyId ?? item.meeting} ${currency}`).values())
    for (const { id } of outliersAmong(own)) doubts.set(id, "far above the body's other sums");
  return doubts;
}

/** One decision keeps the sum. Equal rows of one table, or of two, are separate payments. */
function repeatsAmong(equal: readonly Grant[]): Grant[] {
  const stated = equal.findLast(({ isApart }) => !isApart);
  const kept = equal.find(({ isConfirmed }) => isConfirmed) ?? stated;
  return stated ? equal.filter(({ decision, isConfirmed }) => decision !== kept?.decision && !isConfirmed) : [];
}

function outliersAmong(grants: readonly Grant[]): Grant[] {
  const sorted = grants.toSorted((one, other) => other.value - one.value);
  const last = sorted.slice(0, maxOutliers).findLastIndex(({ value }, at) => {
    const smaller = sorted.slice(at + 1);
    const total = smaller.reduce((sum, each) => sum + Math.abs(each.value), 0);
    return new Set(smaller.map(({ decision }) => decision)).size >= minUsual && value > outlierFactor * total;
  });
  return sorted.slice(0, last + 1).filter(({ isConfirmed }) => !isConfirmed);
}
