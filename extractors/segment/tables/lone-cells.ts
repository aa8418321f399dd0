// Detects whether a block is alone in its table row.
import type { Block, Layout } from '../../layout/model.ts';

/**
 * True outside a table, or alone in a row that layout analysis added to the table above. A time beside it and
 * further paragraphs in its cell are ignored: `9:15 | CLERK – Bo Lund brought: | two bills`.
 */
export function isAloneInRow({ blocks }: Pick<Layout, 'blocks'>, at: number): boolean {
  const block = blocks[at];
  const [before, after] = [blocks[at - 1], blocks[at + 1]];
  if (!block) return false;
  const others = [before, after].filter((other) => other !== undefined && sameRow(block, other));
  if (block.cell === null || others.length === 0) return true;
  const { column } = block.cell;
  return isTimeOfDay(before) && others.every((other) => other === before || other?.cell?.column === column);
}

/** `8:40`, `kl. 9.15`, alone in the cell before a heading. */
function isTimeOfDay(block: Block | undefined): boolean {
  const text = block?.lines.length === 1 ? block.lines[0]?.text : undefined;
  return text !== undefined && /^(?:\p{L}{2,3}\.?\s)?\d{1,2}[:.]\d{2}(?:\s?[ap]\.?m\.?)?$/iu.test(text.trim());
}

export function sameRow(a: Block, b: Block): boolean {
  return a.cell !== null && b.cell !== null && a.cell.table === b.cell.table && a.cell.row === b.cell.row;
}
