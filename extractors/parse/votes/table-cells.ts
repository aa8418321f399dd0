// Reads a span as rows of cells with their horizontal positions, which tell the column of a mark beside empty cells.
import { spansIn } from '../../annotations/spans.ts';
import { type Block, type Layout, type Line, right } from '../../layout/model.ts';
import type { Span } from '../../text/span.ts';

export interface Cell extends Span {
  /** Folded, on one line, without a final colon or full stop. */
  readonly words: string;
  /** Left and right edge in points. */
  readonly from: number;
  readonly to: number;
}

export type CellRow = readonly Cell[];

/** Each line outside a table is a row with one cell: layout ends a table before a last row that has no marks. */
export function cellRowsIn({ blocks }: Layout, folded: string, span: Span): CellRow[] {
  const inside = spansIn(blocks, span);
  const rows = Map.groupBy(inside, (block) => (block.cell ? `${block.cell.table} ${block.cell.row}` : block));
  const cellOf = (lines: readonly Line[]): Cell => {
    const [start = 0, end = 0] = [lines[0]?.words[0]?.start, lines.at(-1)?.words.at(-1)?.end];
    const words = folded
      .slice(start, end)
      .replaceAll('\n', ' ')
      .replace(/[\s:.]{1,4}$/u, '');
    const [from, to] = [Math.min(...lines.map(({ box }) => box[0])), Math.max(...lines.map(({ box }) => right(box)))];
    return { start, end, words, from, to };
  };
  const linesOf = (own: readonly Block[]): Line[] => own.flatMap(({ lines }) => lines);
  return [...rows.values()]
    .flatMap((row) =>
      row[0]?.cell
        ? [[...Map.groupBy(row, ({ cell }) => cell?.column).values()].map((own) => cellOf(linesOf(own)))]
        : linesOf(row).map((line) => [cellOf([line])]),
    )
    .filter((row) => row.every(({ start, end }) => start >= span.start && end <= span.end));
}
