// Reads the attachments in a column of the table rows that head the items.
//
//   No.   Item           Led by      Handouts
//   2     Apiary lease   Ann Holm    a) Draft lease
//                                    b) Site map
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import type { Extent } from '#extractors/layout/tables/column-headers.ts';
import { type Cell, cellsOf, rowsOf } from '#extractors/layout/tables/table-view.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { type List, rowOf } from '#extractors/parse/attachments/rows.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import { partsOf } from './inline-entries.ts';

/** With fewer cells, a row is a label with its value. */
const minColumns = 3;

interface ItemRow {
  readonly cells: readonly Cell[];
  /** Its cell under the head. Undefined if that is empty. */
  readonly listing: Cell | undefined;
}

/** The rows below such a head. The text of the items may divide them into several tables. */
const headedRows = memoised(({ layout, folded, lexicon }: Segmented): ItemRow[] => {
  const { labels, columnHeads } = attachmentMatchers(lexicon);
  const isHead = (cell: Cell): boolean =>
    [labels, columnHeads].some((words) => wholeIn(words, sliceOf(folded, cell).replace(/:$/u, '')));
  let heads: readonly Cell[] = [];
  let head: Cell | undefined;
  return rowsOf(layout.blocks.filter(({ cell }) => cell)).flatMap((row) => {
    const cells = cellsOf(row);
    const isOfWords = cells.length >= minColumns && cells.every((cell) => !/\d/u.test(sliceOf(folded, cell)));
    const found = isOfWords ? cells.slice(1).find(isHead) : undefined;
    if (found) [heads, head] = [cells, found];
    return head && !found ? { cells, listing: cells.slice(1).find((cell) => headOf(cell, heads) === head) } : [];
  });
});

/** The head that overlaps most of the cell, or else the nearest. */
function headOf(cell: Extent, heads: readonly Cell[]): Cell | undefined {
  const shared = ({ from, to }: Extent): number => Math.min(to, cell.to) - Math.max(from, cell.from);
  return heads.toSorted((a, b) => shared(b) - shared(a))[0];
}

/** Undefined if no such cell stands beside the item's title. */
export function listInColumn(segmented: Segmented, { title }: ItemSegment): List | undefined {
  const { layout, folded, lexicon } = segmented;
  const cell = headedRows(segmented).find(({ cells }) => cells.some((each) => overlaps(each, title)))?.listing;
  if (!cell || overlaps(cell, title)) return undefined;
  const entries = cell.blocks
    .filter((block) => !lexicon.language.general.none.includes(sliceOf(folded, block)))
    // "Yes", "x" and "3" only say that there are some.
    .filter((block) => /\p{L}{4}|\p{Lu}{2}|\p{L}.{0,2000}\d/u.test(sliceOf(layout.text, block)))
    .flatMap((block) => partsOf(segmented, { start: block.start, end: block.start }, block));
  return { rows: entries.map((entry) => rowOf(layout.text, entry)) };
}
