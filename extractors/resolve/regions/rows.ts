// The rows of a meeting, each with its list number set apart. A paragraph outside a table is a row of one cell.

import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import type { Region } from '#extractors/annotations/regions.ts';
import { hull, overlapIndex } from '#extractors/annotations/spans.ts';
import { type Cell, cellsOf, rowsOf } from '#extractors/layout/tables/table-view.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { type ListEntry, listEntries } from '#extractors/tagger/features/lists.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';

export interface Row extends Span {
  /** The number that opens it, which is in none of the cells. */
  readonly entry: ListEntry | undefined;
  readonly cells: readonly Cell[];
}

export const rowsIn = memoised((segmented: Segmented): Row[] => {
  const { layout, appendedFrom = layout.bodyEnd } = segmented;
  const entries = new Map(listEntries(segmented).map((entry) => [entry.start, entry]));
  const body = layout.blocks.filter(({ contents, end }) => !contents && end <= appendedFrom);
  return rowsOf(body).map((blocks) => {
    const row = hull(blocks);
    const entry = entries.get(row.start);
    const cells = cellsOf(blocks).flatMap((cell) => {
      const start = Math.max(cell.start, row.start + (entry?.mark.end ?? 0));
      return start < cell.end ? { ...cell, ...trimmed(layout.text, { start, end: cell.end }) } : [];
    });
    return { ...row, entry, cells };
  });
});

/** Without the rows that state attendance, such as who was absent from a case. */
export function rowRegions(kind: Region['kind'], rows: readonly Row[], { rules }: Tagging): Region[] {
  const peopleAt = overlapIndex(ruleAnnotations(rules.annotations, 'attendee'));
  return rows.filter((row) => peopleAt(row).length === 0).map(({ start, end }) => ({ kind, start, end }));
}

/** A file number such as `ORD. 2031-14`, but no date, time or amount. */
export function isReference(text: string): boolean {
  const isValue = /^\d{1,4}([./-])\d{1,2}\1\d{2,4}$|^\d{1,2}[.:]\d\d\b(?!\.)|\p{Sc}|\d[.,]\d{3}(?:,| \p{L})/u.test(
    text,
  );
  return (
    !isValue &&
    /^(?:[\p{L}.:#°-]{1,14}\s){0,2}\P{Ll}{3,30}$/u.test(text) &&
    /\d[-/_]\s?[\d\p{Lu}]|\p{Lu}[\s./#-]{0,2}\d{2}/u.test(text)
  );
}
