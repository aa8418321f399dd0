// Pairs the change to a contract with the contract's whole value.
//
//   Approved change order 2 for $6,000, for a revised contract amount of $96,000.
//                               ^^^^^^

import { detailWords, hasCue } from '#extractors/assemble/details/words.ts';
import { isContingency } from '../doubts.ts';
import { ownSpans, ownTextUpTo, type Reading } from '../owners.ts';
import { doubted, isPossible, type Sum } from '../states.ts';
import { beside, figuresOf, tied, tiedTo } from './claims.ts';

export function changeAndContract(sums: readonly Sum[], reading: Reading): Sum[] {
  const { segment, segmented } = reading.place;
  const { folded, lexicon } = segmented;
  const words = detailWords(lexicon);
  if (reading.marked || !sums.some(isPossible)) return [];
  // Words after the last sum may only allow for later changes.
  const lead = ownTextUpTo(sums.findLast(({ isOwn }) => isOwn)?.clause.end ?? Infinity, reading);
  if (![segment.title, ...lead].some((span) => hasCue(words.changes, folded, span))) return [];
  const labelled = sums.filter(({ clause, start }) =>
    hasCue(words.wholes, folded, { start: clause.start, end: start }),
  );
  const wholes = new Set([...labelled, ...formerAndNew(sums, reading)].map(({ value }) => value));
  const changes = sums.filter((sum) => !wholes.has(sum.value) && isPossible(sum));
  const [change] = changes;
  const own = changes.filter((sum) => sum.isOwn && !isContingency(sum, sums, reading));
  // Of sums that nothing labels, the larger ones may be the contract.
  const smallest = own.length > Math.max(1, wholes.size) && own.reduce((a, b) => (b.value < a.value ? b : a));
  const isDecrease = ownSpans(reading).some((span) => hasCue(words.decreases, folded, span));
  return sums.map((sum) => {
    // If no change is printed, the contract stays in view as unknown.
    if (wholes.has(sum.value))
      return change ? beside(sum, change, tied(figuresOf(change), figuresOf(sum, 'whole'), 'change')) : doubted(sum);
    if (isDecrease) return doubted(sum);
    return sum.isOwn && smallest ? tiedTo(sum, smallest, 'change') : sum;
  });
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
