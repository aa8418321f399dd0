// Carries closures over to another outline of the same text, so that changing the headings never opens anything.

import { accessSpans, overlapIndex } from '#extractors/annotations/spans.ts';
import type { MinutesFacts, PlacedClosure } from '#extractors/assemble/facts.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Closure } from '#schemas/closure.ts';
import type { ScannedItem } from './source.ts';
import { withheldItems } from './withheld.ts';

/** `record` was made from `facts` and has its own closures. Adds those that only the drafts of lower sources show. */
export function withInheritedClosures<Record extends { items: readonly ScannedItem[]; closures: Closure[] }>(
  record: Record,
  { segmented, earlier }: Pick<MinutesFacts, 'segmented' | 'earlier'>,
): Record {
  if (!earlier) return record;
  const own = record.closures;
  const coveredBy = (closures: readonly Closure[]): Set<string> =>
    new Set(closures.flatMap((closure) => [...closure.items, ...closure.suspectedItems]));
  const covered = coveredBy(own);
  // An item's own closure is kept within a closed session, so that it outlasts the reopening of that session.
  const singlyCovered = coveredBy(own.filter(({ scope }) => scope === 'item'));
  const itemsAt = overlapIndex(
    segmented.items.flatMap((item) => accessSpans(item).map((span) => ({ ...span, id: item.id }))),
  );
  const idsIn = (spans: readonly Span[]): Set<string> => new Set(spans.flatMap(itemsAt).map(({ id }) => id));
  const inherited = earlier.closures
    .map(({ scope, closed, suspected, evidence }) => ({
      scope,
      items: [...idsIn(closed).difference(scope === 'item' ? singlyCovered : covered)],
      suspectedItems: [...idsIn(suspected).difference(covered)],
      evidence,
    }))
    .filter((closure) =>
      closure.scope === 'document'
        ? !own.some(({ scope }) => scope === 'document')
        : closure.items.length + closure.suspectedItems.length > 0 || isAfterLastItem(closure, earlier.closures, own),
    );
  const closures = [...own, ...inherited];
  // An item may have been withheld only for its parent or its numbering.
  const suspectedItems = [...idsIn(earlier.withheld).difference(withheldItems(record, closures))];
  if (suspectedItems.length > 0) closures.push({ scope: 'item', items: [], suspectedItems, evidence: [] });
  return { ...record, closures };
}

/** A closure without items covers what is appended to the minutes. */
function isAfterLastItem({ evidence }: Closure, earlier: readonly PlacedClosure[], own: readonly Closure[]): boolean {
  const wasEmpty = earlier.some(
    (each) => each.evidence === evidence && each.closed.length + each.suspected.length === 0,
  );
  return wasEmpty && own.every(({ items, suspectedItems }) => items.length + suspectedItems.length > 0);
}
