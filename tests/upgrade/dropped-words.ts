// Compares two readings of a scan, and tells the words that the second has lost from those that it spells differently.
import { LevenshteinDistance } from 'natural/lib/natural/distance/index.js';

/** How many words may become how many, since OCR also splits and joins them. */
const shapes = [
  [1, 1],
  [1, 2],
  [2, 1],
  [1, 3],
  [3, 1],
] as const;

/** The share of its letters that may differ in another reading of the same word. */
const maxChangedShare = 0.5;

interface Alignment {
  /** The letters that are changed, added or dropped. */
  readonly cost: number;
  readonly dropped: readonly string[];
  readonly added: readonly string[];
}

const distance = (one: readonly string[], other: readonly string[]): number =>
  LevenshteinDistance(one.join(''), other.join(''));

/** The changed letters, or null if these are not two readings of the same words. */
function costOfRespelling(before: readonly string[], after: readonly string[]): number | null {
  const lengths = [before.join('').length, after.join('').length];
  const limit = Math.max(1, maxChangedShare * Math.max(...lengths));
  if (Math.max(...lengths) - Math.min(...lengths) > limit) return null;
  const cost = distance(before, after);
  // "not approved" is no reading of "approved": each part must leave a trace.
  const hasLostPart = () => before.some((_, i) => distance(before.toSpliced(i, 1), after) < cost);
  return cost > limit || hasLostPart() ? null : cost;
}

/** The words of `before` that have no similar word at their place in `after`, and have not merely moved. */
export function droppedWords(before: readonly string[], after: readonly string[]): string[] {
  // The cheapest alignment of the first i words of `before` with the first k of `after`.
  const best: Alignment[][] = Array.from({ length: before.length + 1 }, () => []);
  const offer = (i: number, k: number, next: Alignment): void => {
    const row = best[i];
    if (row && k <= after.length && next.cost < (row[k]?.cost ?? Infinity)) row[k] = next;
  };
  offer(0, 0, { cost: 0, dropped: [], added: [] });
  for (const [i, row] of best.entries())
    for (const [k, own] of row.entries()) {
      if (!own) continue;
      const [old = '', current = ''] = [before[i], after[k]];
      if (old === current) {
        offer(i + 1, k + 1, own);
        continue;
      }
      offer(i + 1, k, { ...own, cost: own.cost + old.length, dropped: [...own.dropped, old] });
      offer(i, k + 1, { ...own, cost: own.cost + current.length, added: [...own.added, current] });
      for (const [from, to] of shapes) {
        const cost = costOfRespelling(before.slice(i, i + from), after.slice(k, k + to));
        if (cost !== null) offer(i + from, k + to, { ...own, cost: own.cost + cost });
      }
    }
  const { dropped = before, added = [] } = best[before.length]?.[after.length] ?? {};
  const moved = Map.groupBy(added, (word) => word);
  return dropped.filter((word) => moved.get(word)?.pop() === undefined);
}
