// Detects whether a block is alone in its table row.
import type { Block, Layout } from '../../layout/model.ts';

/** True outside a table, or alone in a row that layout analysis added to the table above. */
export function isAloneInRow({ blocks }: Pick<Layout, 'blocks'>, at: number): boolean {
  const block = blocks[at];
  return (
    block !== undefined &&
    ![blocks[at - 1], blocks[at + 1]].some((other) => other !== undefined && sameRow(block, other))
  );
}

export function sameRow(a: Block, b: Block): boolean {
  return a.cell !== null && b.cell !== null && a.cell.table === b.cell.table && a.cell.row === b.cell.row;
}
