// Gives one kind to the sums of sentences that differ only in their figures. The tagger's opinion varies with the text around them.
import { contextOf, withKind } from './kinds.ts';
import { isListed } from './lists.ts';
import type { Reading } from './owners.ts';
import type { Sum } from './states.ts';

export function sameSentenceSameKind(sums: readonly Sum[], reading: Reading): Sum[] {
  return sums.flatMap((sum) => (sum.common ? withKind({ ...sum, tagged: sum.common }, true, reading) : []));
}

/** Given the decisions of a meeting with their sums, sets `common`. A sentence under a sale differs from one under a purchase. */
export function withCommonOpinions(decisions: readonly [Reading, readonly Sum[]][]): [Reading, Sum[]][] {
  const stated = decisions.flatMap(([reading, sums]) =>
    sums
      .filter((sum) => sum.isOwn && sum.tagged && !isListed(sum) && !reading.marked)
      .map((sum) => ({ sum, key: `${contextOf(sum, reading)} ${patternOf(sum, reading)}` })),
  );
  stated.sort((a, b) => (a.sum.tagged?.expenditure ?? 0) - (b.sum.tagged?.expenditure ?? 0));
  const medians = new Map<Sum, Sum['tagged']>();
  for (const group of Map.groupBy(stated, ({ key }) => key).values())
    for (const { sum } of group) medians.set(sum, group[Math.floor(group.length / 2)]?.sum.tagged);
  return decisions.map(([reading, sums]) => [reading, sums.map((sum) => ({ ...sum, common: medians.get(sum) }))]);
}

function patternOf({ sentence, start, end }: Sum, { place: { segmented } }: Reading): string {
  const sides = [segmented.folded.slice(sentence.start, start), segmented.folded.slice(end, sentence.end)];
  return sides.join('\n').replaceAll(/\d[\d.,]{0,20}/gu, '0');
}
