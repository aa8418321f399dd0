// Finds a table of payments that is printed outside the item that approves it: under a heading of its own, or as an appendix.
//
//   7.1 Payments                       Resolved to approve the payments in the appendix.
//   Mowing £40.00                      ...
//   7.2 Resolved to make the payments. Appendix: Schedule of payments
//
// The public view leaves out each sum that is printed in closed text, whichever decision it belongs to.
import type { DetailCandidate } from '#extractors/annotations/details.ts';
import { hull, itemSpan, overlap, withinLine } from '#extractors/annotations/spans.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { runsOf } from '#extractors/text/runs.ts';
import type { Span } from '#extractors/text/span.ts';
import { isCarried } from '../place.ts';
import { isBareTable, namesPayments, type Reading, speaksOfPaying } from './owners.ts';
import { type PrintedSum, sumsIn } from './sums.ts';

/** Items without a decision, such as the balances and the receipts, that may stand between the two. */
const maxBetween = 3;
/** Characters on either side of a title that hold its row. */
const rowReach = 120;

/** `readings` has the decisions of each item. Returns the rows for each decision that approves payments. */
export function separateTables(
  readings: readonly (readonly Reading[])[],
  details: readonly DetailCandidate[] | undefined,
): Map<Reading, PrintedSum[]> {
  const found = new Map<Reading, PrintedSum[]>();
  const taken = new Set<number>();
  const isUndecided = (at: number): boolean =>
    readings[at]?.every((each) => each.place.decision.outcome === 'noted' || isBareTable(each)) ?? false;
  for (const [at, own] of readings.entries()) {
    const approval = own.find((each) => !each.marked && isCarried(each.place.decision.outcome) && namesPayments(each));
    if (!approval) continue;
    const { place } = approval;
    const { items, layout } = place.segmented;
    const sumsAt = (span: Span): PrintedSum[] =>
      sumsIn(span, [], { ...place, candidates: details?.filter((each) => overlap(each, span) > 0) });
    const hasTable = sumsAt(itemSpan(place.segment)).some(
      ({ list, head }) => list !== undefined && head !== 'receipts',
    );
    const near = [-1, 1].flatMap((step) => {
      const run = Array.from({ length: maxBetween + 1 }, (_, i) => at + step * (i + 1));
      return run.filter((_, i) => run.slice(0, i + 1).every(isUndecided));
    });
    const rowsIn = (spans: readonly Span[]): PrintedSum[] =>
      spans.flatMap(sumsAt).filter(({ head, start }) => head === 'payments' && !taken.has(start));
    // A row may have been taken for a heading, and then continues the table above it.
    const isRow = ({ title }: ItemSegment): boolean => sumsAt(withinLine(layout.text, title, rowReach)).length > 0;
    const neighbours = items.filter(({ id }, i) => near.includes(i) && id !== place.segment.id);
    const runs = runsOf(neighbours, (above, item) => items[items.indexOf(above) + 1] === item && isRow(item));
    const beside = rowsIn(runs.map((run) => hull(run.map(itemSpan))));
    const rows = beside.length > 0 || hasTable ? beside : rowsIn(textAfter(readings, place.segmented));
    for (const { start } of rows) taken.add(start);
    // Beside its own table, another may list what was paid before.
    found.set(approval, hasTable && !isRow(place.segment) ? rows.map((row) => ({ ...row, head: 'both' })) : rows);
  }
  return found;
}

/** An appendix may have been read as further items, or as text of the last, so this is all that follows the last decision. */
function textAfter(readings: readonly (readonly Reading[])[], { layout }: Segmented): Span[] {
  const last = readings.flat().at(-1);
  const start = hull(last?.place.passages ?? []).end;
  // A table below "Resolved to pay:" is that decision's own.
  const from = last && speaksOfPaying(last) ? Math.max(start, last.place.segment.body.end) : start;
  return from < layout.bodyEnd ? [{ start: from, end: layout.bodyEnd }] : [];
}
