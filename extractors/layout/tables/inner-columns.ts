// Divides a column of a table that holds two, because one line runs over the gutter between them.
//
//   Cheque    Amount Payee               ← two heads that are read as one line
//   200431    £215.00   Fernleigh Audit
import type { PageModel } from '#schemas/pages.ts';
import { type Column, columnsOfLines } from '../columns/columns.ts';
import { gapsOf, wordsOfLines } from '../geometry/measures.ts';
import { lineOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { isFigure, isSum } from './figure-rows.ts';

/** Given the lines of each printed row by column, returns them with such columns divided. */
export function withInnerColumns(page: PageModel, grid: readonly Line[][][]): Line[][][] {
  const divided = (grid[0] ?? []).map((_, c) =>
    dividedColumn(
      page,
      grid.map((row) => row[c] ?? []),
    ),
  );
  return grid.map((_, r) => divided.flatMap((column) => column[r] ?? []));
}

/** Lines side by side show the inner columns. A line that cannot be divided between them is in the first that it touches. */
function dividedColumn(page: PageModel, cells: readonly Line[][]): Line[][][] {
  const crowded = cells.filter((cell) => cell.length > 1).flat();
  const columns = columnsOfLines(crowded);
  if (columns.length < 2 || !crowded.some(isFigure)) return cells.map((cell) => [cell]);
  const space = Math.min(...cells.flat().flatMap(gapsOf));
  const parted = cells.map((cell) => cell.flatMap((line) => partedAt(page, line, columns, space)));
  const columnOf = ({ box }: Line): Column | undefined => columns.find(({ to }) => box[0] < to) ?? columns.at(-1);
  return parted.map((cell) => columns.map((column) => cell.filter((line) => columnOf(line) === column)));
}

/** At each gap that is wider than a space or leads to the last sum, and has one column before it and the next after it. */
function partedAt(page: PageModel, line: Line, columns: readonly Column[], space: number): Line[] {
  const words = wordsOfLines([line]);
  const at = words.findIndex(({ box, text }, i) => {
    const end = right(words[i - 1]?.box ?? box);
    const parts = ({ to }: Column, c: number): boolean => {
      const next = columns[c + 1];
      return next !== undefined && line.box[0] < to && end < next.from && box[0] > to && right(line.box) > next.from;
    };
    const isGap = box[0] - end > Math.max(t.gutterEm * line.size, t.gutterGap * space);
    const isLastSum = i > 0 && i === words.length - 1 && isSum(text) && /\p{L}{3}/u.test(line.text);
    return (isGap || isLastSum) && columns.some(parts);
  });
  if (at < 1) return [line];
  return [lineOf(page, words.slice(0, at)), ...partedAt(page, lineOf(page, words.slice(at)), columns, space)];
}
