// Detects whether a block is alone in its table row.
import { type Layout, sameRow } from '#extractors/layout/model.ts';

/** True outside a table, or alone in a row that layout analysis added to the table above. */
export function isAloneInRow({ blocks }: Pick<Layout, 'blocks'>, at: number): boolean {
  const block = blocks[at];
  return (
    block !== undefined &&
    ![blocks[at - 1], blocks[at + 1]].some((other) => other !== undefined && sameRow(block, other))
  );
}
