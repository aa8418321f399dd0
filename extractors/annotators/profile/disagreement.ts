// Measures how far a profile departs from the facts without it.
import { factSpan, headingSpan, overlapIndex, spanDice } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import type { Span } from '#extractors/text/span.ts';

/** Span similarity from which two sources mean the same fact. */
const sameFact = 0.75;

/** The share, 0..1, of the facts of two readings that only one of them has. */
export function disagreement(one: MinutesFacts, other: MinutesFacts): number {
  const [left, right] = [spansByRole(one), spansByRole(other)];
  const near = right.map((spans) => overlapIndex(spans));
  const shared = left.flatMap((spans, i) => spans.filter((a) => near[i]?.(a).some((b) => spanDice(a, b) >= sameFact)));
  const total = left.flat().length + right.flat().length;
  return total === 0 ? 0 : Math.max(0, 1 - (2 * shared.length) / total);
}

function spansByRole(facts: MinutesFacts): Span[][] {
  const { segmented, attendance, items } = facts;
  const lists = [
    attendance,
    items.flatMap(({ decisions }) => decisions),
    items.flatMap(({ votes }) => votes),
    [...items, facts].flatMap(({ attachments }) => attachments),
  ];
  return [segmented.items.map(headingSpan), ...lists.map((list) => list.map(factSpan))];
}
