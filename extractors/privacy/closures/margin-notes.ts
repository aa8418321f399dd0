// Finds the text that is printed beside a paragraph. It is read after that paragraph, but does not head what follows.
//
//   It was resolved that the lease of the hall be      Part II
//   ended in the autumn.
import { spansIn } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Source } from './source.ts';

/** The notes in the margin, and the cells to the right of a wrapped paragraph. */
export function marginNotesIn({ layout }: Source, body: Span): Span[] {
  return spansIn(layout?.blocks ?? [], body).filter(({ isNote, cell }, i, blocks) => {
    const before = blocks[i - 1];
    if (isNote || !cell || !before?.cell) return isNote;
    const isSameRow = cell.table === before.cell.table && cell.row === before.cell.row;
    return isSameRow && cell.column > before.cell.column && before.lines.length > 1;
  });
}
