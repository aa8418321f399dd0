// Finds the rows of a table by its column of sums or file numbers, of which each row has one.
//
//                      Oakum Fencing       ← a cell that is centred, or aligned at its foot, begins above its row
//   200432   £840.00
//                      and Gates
//            £612.40   Marlow Print        ← a row may have no first cell
import { opensEntry } from '../line-measures.ts';
import type { Line } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';

const sum = /^(?:[-–(]?\p{Sc} ?[-–]?\d[\d.,' ]{0,16}\)?|[-–(]?\d[\d.,' ]{0,14}(?:[.,]\d\d\)?|[.,:][-–]| ?\p{Sc}))$/u;
const sumWithUnit =
  /^(?:(?:\p{Ll}{2,3}\.?|\p{Lu}{3}) \d[\d.,' ]{2,16}|\d[\d.,' ]{2,16} ?(?:\p{Ll}{2,3}\.?|\p{Lu}{3}))$/u;
const fileNumber = /^(?=(?:\D{0,8}\d){5})[\p{Lu}\d]{1,8}(?:[./-][\p{Lu}\d]{1,8}){0,3}[/-][\p{Lu}\d]{1,8}$/u;
/** `7.30` and `19.00` may be times or item numbers, and the others are dates and periods. */
const otherNumber =
  /^(?:[012]?\d\.[0-5]\d|\d{1,4}([./-])\d{1,2}\1\d{2,4}|\d{4}[/-]\d{2}|\d{4}[/-]20\d\d|[\d.]{4,5}-[\d.]{4,5})$/u;

export function isSum(text: string): boolean {
  return (sum.test(text) || sumWithUnit.test(text)) && !otherNumber.test(text);
}

/** The whole line is a sum of money or a file number. */
export function isFigure({ text }: Line): boolean {
  return isSum(text) || (fileNumber.test(text) && !otherNumber.test(text));
}

/**
 * For the printed rows of each table row that begins above its figure, by their index: whether it is the first.
 * `isRuled` tells whether a printed line stands above a row.
 */
export function figureRowStarts(
  rows: readonly Row[],
  grid: readonly Line[][][],
  isRuled: (at: number) => boolean,
): ReadonlyMap<number, boolean> {
  const figures = figureRows(grid);
  const starts = new Map<number, boolean>();
  const gapAbove = (at: number): number => {
    const [above, row] = [rows[at - 1], rows[at]];
    return !above || !row || isRuled(at) ? Infinity : row.baseline - (above.foot ?? above.baseline);
  };
  // The widest gap between two figures separates their rows.
  const tops = figures.map((at, i) => {
    let top = at;
    for (let k = at - 1; k > (figures[i - 1] ?? -1); k--) if (gapAbove(k) > gapAbove(top) + t.straightPt) top = k;
    return top;
  });
  for (const [i, at] of figures.entries()) {
    const [top = at, next = rows.length] = [tops[i], tops[i + 1]];
    let foot = at;
    while (foot + 1 < next && gapAbove(foot + 1) <= gapAbove(at) + t.straightPt) foot++;
    const inner = Math.max(...Array.from({ length: foot - top }, (_, k) => gapAbove(top + k + 1)));
    const isApart = gapAbove(foot + 1) > inner + t.straightPt;
    if (top < at && isApart && foot - top < 2 * t.cellLines && isAligned(rows, grid, { top, at, foot }))
      for (let k = top; k <= foot; k++) starts.set(k, k === top);
  }
  return starts;
}

/** A figure and words, below a row that has both: unlike a second sum for one payee, or the last line of its cells. */
export function hasOwnFigure(last: readonly (readonly Line[])[], cells: readonly (readonly Line[])[]): boolean {
  const isWorded = (line: Line): boolean => /^\p{Lu}.{0,20}\p{L}/u.test(line.text) && !isFigure(line);
  return (
    cells.some((cell, c) => cell.some(isFigure) && last[c]?.some(isFigure)) &&
    [last, cells].every((row) => row.flat().some(isWorded))
  );
}

/** The printed rows with a figure in the column that has most. */
function figureRows(grid: readonly Line[][][]): number[] {
  const columns = (grid[0] ?? []).map((_, c) => grid.flatMap((cells, at) => (cells[c]?.some(isFigure) ? at : [])));
  return columns.reduce((most, own) => (own.length > most.length ? own : most), []);
}

interface Band {
  readonly top: number;
  /** The row of the figure. */
  readonly at: number;
  readonly foot: number;
}

/** Every cell is centred on the figure or ends beside it, in one style. A header or a subheading is not like that. */
function isAligned(rows: readonly Row[], grid: readonly Line[][][], { top, at, foot }: Band): boolean {
  const band = grid.slice(top, foot + 1);
  const cells = (band[0] ?? []).map((_, c) => band.flatMap((row) => row[c] ?? [])).filter(({ length }) => length > 0);
  const { baseline = 0 } = rows[at] ?? {};
  const isWrapped = (cell: readonly Line[]): boolean =>
    cell.every((line, i) => {
      const above = cell[i - 1] ?? line;
      const isClose = line.baseline - above.baseline < t.cellPitchEm * line.size;
      return (
        isClose && above.bold === line.bold && (i === 0 || !(/(?::|\d[.,]\d\d)$/u.test(above.text) || isFigure(line)))
      );
    });
  const isLevel = (y: number): boolean => Math.abs(y - baseline) < t.indentPt;
  const [first, last] = [(cell: Line[]) => cell[0]?.baseline ?? 0, (cell: Line[]) => cell.at(-1)?.baseline ?? 0];
  return (
    cells.every(isWrapped) &&
    (cells.every((cell) => isLevel((first(cell) + last(cell)) / 2)) || cells.every((cell) => isLevel(last(cell))))
  );
}

/** Beside a single figure, the few lines of a cell are one entry, even if each begins with a capital. */
export function isWrappedCell(cell: readonly Line[], row: readonly (readonly Line[])[]): boolean {
  const hasFigure = row.some(([line, more]) => line && !more && isFigure(line));
  if (!hasFigure || row.filter(({ length }) => length > 0).length < 3 || cell.length > t.cellLines) return false;
  return cell.slice(1).every((line, i) => {
    const above = cell[i] ?? line;
    const distance = line.baseline - above.baseline;
    const isAlike = above.bold === line.bold && above.size === line.size && !/[.:;!?]$/u.test(above.text);
    const isEntry = opensEntry(line.text) || [above, line].every(({ text }) => /^\d/u.test(text));
    return isAlike && distance > 0 && distance < t.cellPitchEm * line.size && !isEntry;
  });
}
