// Rows of lines in columns → rows of a table: lines of one cell joined, by empty first cells and by the printed lines between.
import type { PageModel, Rule } from '#schemas/pages.ts';
import { hasVerticalRule } from '../geometry/measures.ts';
import { type Line, right } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { figureRowStarts, hasOwnFigure } from './figure-rows.ts';

/** A cell holds the lines of one table cell, from top to bottom. */
export type Cell = Line[];

/** Rows that only go on with cells of the row above (no first cell, no printed line between) are joined to it. */
export function joinedRows(page: PageModel, rows: readonly Row[], grid: readonly Line[][][]): Cell[][] {
  const joined: Cell[][] = [];
  const lattice = latticeOf(page, rows);
  const starts = figureRowStarts(rows, grid, (at) => Boolean(rows[at] && ruleBetween(lattice, rows[at - 1], rows[at])));
  rows.forEach((row, i) => {
    const cells = grid[i] ?? [];
    const before = rows[i - 1];
    const above = before?.foot ? { ...before, baseline: before.foot } : before;
    const last = joined.at(-1);
    const close = above && row.baseline - above.baseline < t.cellLineEm * Math.max(row.size, above.size);
    const goesOn =
      (cells[0]?.length ?? 0) === 0 ||
      ((cells.length > 2 || isCellText(cells[0])) && isRuledTogether(lattice, above, row)) ||
      (!opensNumber(cells[0]) && !isLabelled(cells) && isInOneBox(page, lattice, above, row)) ||
      (isNumberedCell(last?.[0], cells[0], above, row) && !isFormRow(last ?? [], cells)) ||
      isWrappedLabel(last, cells) ||
      runsOn(last ?? [], cells);
    const isNext =
      row.foot !== undefined ||
      (opensNumber(cells[0]) && endsInNumber(cells) && endsInNumber(last ?? [])) ||
      (isMarked(cells) && isMarked(last ?? [])) ||
      countsOn(last ?? [], cells) ||
      hasOwnCount(last ?? [], cells) ||
      hasOwnFigure(last ?? [], cells) ||
      opensList(cells);
    const isStart = starts.get(i) ?? (!close || !goesOn || isNext || ruleBetween(lattice, above, row));
    if (last && !isStart) {
      cells.forEach((cell, c) => {
        last[c]?.push(...cell);
      });
    } else joined.push(cells.map((cell) => [...cell]));
  });
  return joined;
}

/** A sentence continues from one line to the next. */
export function wraps(above: Line | undefined, line: Line | undefined): boolean {
  if (!above || !line || above.words.length < t.proseWords || /[.:;!?)]$/u.test(above.text)) return false;
  return (
    /^\p{Ll}{1,40}(?![\p{L}):@]|\.\S)/u.test(line.text) &&
    Math.abs(line.baseline - above.baseline) < t.cellPitchEm * line.size
  );
}

/** In three columns or more, a sentence wraps in one cell, and another cell has already ended. */
function runsOn(last: readonly Cell[], cells: readonly Cell[]): boolean {
  const filled = (row: readonly Cell[]): number => row.filter(({ length }) => length > 0).length;
  if (filled(last) < 3 || filled(cells) >= filled(last) || opensNumber(cells[0]) || isLabelled(cells)) return false;
  return last.some((cell, c) => /^\p{Lu}/u.test(cell[0]?.text ?? '') && wraps(cell.at(-1), cells[c]?.[0]));
}

/**
 * A cell that begins with a number goes on in lines set as close as text:
 *
 *   5. Report of the caretakers,    Two offers were
 *   with the new machine            told of.
 */
function isNumberedCell(
  cell: readonly Line[] | undefined,
  next: readonly Line[] | undefined,
  above: Row | undefined,
  row: Row,
): boolean {
  const [line] = next ?? [];
  if (!above || !line || !opensNumber(cell) || opensNumber(next)) return false;
  // Plain text below a bold number is that item's text.
  if (cell?.length === 1 && cell[0]?.bold && cell[0].words.length <= 2 && !line.bold) return false;
  const sameType = Math.abs((cell?.at(-1)?.size ?? 0) - line.size) < t.roundingPt;
  return sameType && !line.text.endsWith(':') && row.baseline - above.baseline < t.cellPitchEm * row.size;
}

/** `1. File  B-2031-14` / `Applicant  Ann Holm`: the labels of a form need no colon. */
function isFormRow([first, number]: readonly Cell[], [label, value]: readonly Cell[]): boolean {
  const isShort = [first, label].every((cell) => cell?.length === 1 && (cell[0]?.words.length ?? 0) <= t.labelWords);
  const isFiled = /^\P{Ll}{0,20}\d{2}\P{Ll}{2,20}$/u.test(number?.[0]?.text ?? '');
  return isShort && isFiled && /^\p{Lu}/u.test(label?.[0]?.text ?? '') && Boolean(value?.length);
}

/** `**Absent with**  Bo Ek` / `**apologies**`: a label in bold that goes on in small letters beside no value of its own. */
function isWrappedLabel(last: readonly Cell[] | undefined, cells: readonly Cell[]): boolean {
  const [label, next] = [last?.[0]?.at(-1), cells[0]?.[0]];
  if (!label?.bold || !next?.bold || label.text.endsWith(':')) return false;
  return /^\p{Ll}/u.test(next.text) && cells.slice(1).every((cell) => cell.length === 0);
}

/** `Annexes  1  Lease` / `2  Map`: the next number in a column of its own opens a row, also beside one label. */
function countsOn(last: readonly Cell[], cells: readonly Cell[]): boolean {
  const at = cells.findIndex(({ length }) => length > 0);
  const [above, own] = [last, cells].map((row) => /^(\d{1,2})[.)]?$/u.exec(row[at]?.[0]?.text ?? '')?.[1]);
  return at > 0 && Number(own) === Number(above) + 1 && Boolean(cells[at + 1]?.length);
}

/** `Vote  Ayes  5` / `Nays  0`: a word with a number beside it, below another such pair. */
function hasOwnCount(last: readonly Cell[], cells: readonly Cell[]): boolean {
  const at = cells.findIndex(({ length }) => length > 0);
  const isPair = (row: readonly Cell[]): boolean =>
    /^[\p{L}:. -]{2,24}\t(?:\d{1,3}|[-–])$/u.test(`${row[at]?.[0]?.text ?? ''}\t${row[at + 1]?.[0]?.text}`);
  return at > 0 && isPair(last) && isPair(cells);
}

/** `Aye: 4 -  Ann Ek, …`: an indented label with its count stands beside its own list. */
function opensList(cells: readonly Cell[]): boolean {
  const [label, list] = cells.flatMap(([line]) => line ?? []);
  return list !== undefined && /^[- ]{0,3}\p{L}[\p{L}: -]{1,24}\d{1,3} ?[-–]$/u.test(label?.text ?? '');
}

/** `Ann Ek   X`: words with a mark after them. Two such rows stay apart, though only a frame is drawn around them. */
function isMarked(cells: readonly Cell[]): boolean {
  const [first, ...others] = cells.flatMap(([line]) => line?.text ?? []);
  return /\p{L}{2}/u.test(first ?? '') && others.some((text) => /^(?:[x×✓✗✔√☒☑]|\p{Lu}\p{Ll}?)$/u.test(text));
}

/** A line of text inside a cell rather than a label of its own. */
function isCellText(cell: readonly Line[] | undefined): boolean {
  const line = cell?.[0];
  return line !== undefined && !line.bold && line.words.length >= t.proseWords && !line.text.endsWith(':');
}

/** True where a horizontal printed line of some length stands between two rows. */
export function ruleBetween(lattice: readonly number[], above: Row | undefined, row: Row): boolean {
  if (!above) return false;
  return lattice.some((y) => y > above.baseline && y < row.baseline - row.size * t.ruleAboveEm);
}

/** In a table with printed lines between its rows, rows without a line between them are one. */
function isRuledTogether(lattice: readonly number[], above: Row | undefined, row: Row): boolean {
  if (!above) return false;
  const near = (y: number) => lattice.some((rule) => Math.abs(rule - y) < t.latticeEm * row.size);
  return lattice.length >= t.latticeRules && near(above.baseline - above.size) && near(row.baseline);
}

/** Both rows stand between the same two horizontal lines, beside a vertical one: lines of the boxes of one table row. */
function isInOneBox(page: PageModel, lattice: readonly number[], above: Row | undefined, row: Row): boolean {
  if (!above) return false;
  if (lattice.length < t.latticeRules) return false;
  const boxed = lattice.some((y) => y < above.baseline) && lattice.some((y) => y > row.baseline);
  return boxed && hasVerticalRule(page.rules, -Infinity, Infinity, above.baseline, row.baseline);
}

/** `MOVER:  Ann Ek`: a label with its value beside it is a row of its own, though only a frame is drawn around all of them. */
function isLabelled([label, ...values]: readonly Line[][]): boolean {
  return label?.[0]?.text.endsWith(':') === true && values.some((cell) => cell.length > 0);
}

/** Entries of a contents list, whose underlined links look like the lines of a table. */
function endsInNumber(cells: readonly Cell[]): boolean {
  return /^\d{1,4}$/u.test(cells.at(-1)?.at(-1)?.text ?? '');
}

/** `4.` begins a row of its own, whatever lines are printed. */
function opensNumber(cell: readonly Line[] | undefined): boolean {
  return /^[(*]{0,2}\p{L}{0,8}\.?\s?\d{1,3}(?:\.\d{1,2}){0,3}[.):]?(?:\s|$)/u.test(cell?.[0]?.text ?? '');
}

/** The heights of the horizontal rules that separate rows. An underline begins and ends with its text. */
export function latticeOf({ rules, width }: PageModel, rows: readonly Row[]): number[] {
  const underlined = rows.flatMap(({ lines }) => lines.filter((line) => line.underlined));
  const isUnderline = ({ x1, x2, y1 }: Rule): boolean =>
    underlined.some(
      ({ box, baseline, size }) =>
        Math.abs(y1 - baseline) <= t.underlineEm * size &&
        Math.abs(Math.min(x1, x2) - box[0]) < t.straightPt &&
        Math.abs(Math.max(x1, x2) - right(box)) < t.columnAlignPt,
    );
  return rules
    .filter(({ x1, x2, y1, y2 }) => Math.abs(y1 - y2) < t.straightPt && Math.abs(x2 - x1) > width * t.rowRuleShare)
    .flatMap((rule) => (isUnderline(rule) ? [] : rule.y1));
}
