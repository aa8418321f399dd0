// Counts a contract once: a change to it without the whole, and its price without the budget that covers it.
//
//   Approved change order 2 for $6,000, for a revised contract amount of $96,000.
//                               ^^^^^^

import { detailWords, hasCue } from '../words.ts';
import { ownSpans, type Reading } from './owners.ts';
import { isPossible, isSure, type Sum, undecided } from './weights.ts';

/** Given a decision's sums, lowers `spent` for the contract before and after the change. */
export function changeReplacesContract(sums: readonly Sum[], reading: Reading): void {
  const { segment, segmented } = reading.place;
  const { folded, lexicon } = segmented;
  const words = detailWords(lexicon);
  if (!sums.some(isPossible)) return;
  if (![segment.title, ...ownSpans(reading)].some((span) => hasCue(words.changes, folded, span))) return;
  const labelled = sums.filter(({ clause, start }) =>
    hasCue(words.wholes, folded, { start: clause.start, end: start }),
  );
  const wholes = new Set([...labelled, ...formerAndNew(sums, reading)].map(({ value }) => value));
  const changes = sums.filter((sum) => !wholes.has(sum.value) && isPossible(sum));
  // If no change is printed, the sum stays in view as unknown.
  for (const sum of sums)
    if (wholes.has(sum.value)) sum.spent = Math.min(sum.spent, changes.length > 0 ? 0 : undecided);
  // Of sums that nothing labels, the larger ones may be the contract.
  const own = changes.filter(({ isOwn }) => isOwn);
  if (own.length > Math.max(1, wholes.size))
    for (const sum of own) if (own.some(({ value }) => value < sum.value)) sum.spent = undecided;
  if (ownSpans(reading).some((span) => hasCue(words.decreases, folded, span)))
    for (const sum of changes) sum.spent = undecided;
}

/** "from $90,000 to $96,000" */
function formerAndNew(sums: readonly Sum[], { place: { segmented } }: Reading): Sum[] {
  const { folded, lexicon } = segmented;
  return sums.flatMap((sum, i) => {
    const next = sums[i + 1];
    const lead = folded.slice(sum.clause.start, sum.start).trimEnd().split(' ').at(-1);
    const link = next && folded.slice(sum.end, next.start).trim().split(' ').slice(-3);
    return next && link && link.length < 3 && lexicon.language.sums.fromTo.includes(`${lead} ${link.at(-1)}`)
      ? [sum, next]
      : [];
  });
}

/** "to award the contract for $80,000 and to appropriate $85,000" */
export function coverYieldsToContract(sums: readonly Sum[], { place: { segmented } }: Reading): void {
  const { contracts, cover } = detailWords(segmented.lexicon);
  const sure = sums.filter((sum) => sum.isOwn && isSure(sum));
  if (sure.length < 2) return;
  const covering = sure.filter(({ clause, start }) => hasCue(cover, segmented.folded, { ...clause, end: start }));
  if (sure.some((sum) => !covering.includes(sum) && hasCue(contracts, segmented.folded, sum.clause)))
    for (const sum of covering) sum.spent = undecided;
}
