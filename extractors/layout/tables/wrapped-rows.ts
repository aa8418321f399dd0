// Joins the printed rows of one table row whose cells wrap, so that no cell is interleaved with its neighbour.
//
//   4.  RES.2031.0  Naming the lane behind the          A new roof is wanted for
//       12          old dairy                   Scouts  the hut, which has leaked   Approved.
//                                                       since the storm.
import type { PageModel, Word } from '#schemas/pages.ts';
import { columnsOfLines, gridOf, readsByColumn } from '../columns/columns.ts';
import { extentOf, hasVerticalRule, wordsOfLines } from '../geometry/measures.ts';
import { lineOf } from '../lines.ts';
import { type Line, right } from '../model.ts';
import type { Row } from '../rows.ts';
import { layoutThresholds as t } from '../thresholds.ts';
import { isSum } from './figure-rows.ts';
import { latticeOf, ruleBetween, wraps } from './table-rows.ts';

/** The most words of a file reference on one line, and the most printed rows of one table row. */
const referenceWords = 3;
const tallestRow = 30;

/** Given the rows of a page, returns them with each wrapped table row as one. */
export function withWrappedRows(page: PageModel, rows: readonly Row[]): Row[] {
  return bandsOf(page, rows).flatMap((band) => {
    const joined = withWrappedReferences(page, band);
    const cells = joined.length === band.length ? (cellsOf(band) ?? labelledCells(page, band)) : null;
    return cells ? joinedRow(band, cells) : joined;
  });
}

function joinedRow(rows: readonly Row[], cells: readonly Line[][]): Row[] {
  const [first, last] = [rows[0], rows.at(-1)];
  return first && last ? [{ ...first, lines: cells.flat(), foot: last.baseline }] : [];
}

/** Groups rows between horizontal rules and, outside the boxes of a table, between blank lines. */
function bandsOf(page: PageModel, rows: readonly Row[]): Row[][] {
  const lattice = latticeOf(page, rows);
  const { from, to } = extentOf(lattice.length > 0 ? rows.flatMap(({ lines }) => wordsOfLines(lines)) : []);
  const bands: Row[][] = [];
  for (const [i, row] of rows.entries()) {
    const above = rows[i - 1];
    const isNear =
      above &&
      (row.baseline - above.baseline < t.cellPitchEm * row.size ||
        hasVerticalRule(page.rules, from, to, above.baseline, row.baseline));
    if (isNear && !ruleBetween(lattice, above, row)) bands.at(-1)?.push(row);
    else bands.push([row]);
  }
  return bands;
}

/** The cells of a band that is one table row: they are centred vertically, or start below the top of a wrapped text. */
function cellsOf(band: readonly Row[]): Line[][] | null {
  const columns =
    band.length > 1 && band.length <= tallestRow ? columnsOfLines(band.flatMap(({ lines }) => lines)) : [];
  if (columns.length < 3) return null;
  const grid = gridOf(band, columns);
  const cells = columns.map((_, c) => grid.flatMap((row) => row[c] ?? []));
  const isOneEntry = (cell: readonly Line[]): boolean =>
    cell.every(({ baseline, size }, i) => baseline - (cell[i - 1]?.baseline ?? baseline) < t.cellPitchEm * size);
  const isText = (cell: readonly Line[]): boolean =>
    cell.some((line, i) => wraps(cell[i - 1], line)) && (cell[0]?.words.length ?? 0) >= t.proseWords;
  const [first = [], last = []] = [cells[0], cells.at(-1)];
  const isLower = (cell: readonly Line[]): boolean => !band[0]?.lines.some((line) => line === cell[0]);
  const isStaggered = isLower(first) || (isText(first) && isLower(last) && isOneEntry(last));
  const hasLabels = first.some(({ text }) => text.endsWith(':'));
  const middles = cells.map((cell) => ((cell[0]?.baseline ?? 0) + (cell.at(-1)?.baseline ?? 0)) / 2);
  // A label beside several rows is centred too, but then several cells start at the top.
  const isCentred = band[0]?.lines.length === 1 && Math.max(...middles) - Math.min(...middles) < t.indentPt;
  return (isCentred || (isStaggered && cells.some(isText))) &&
    isOneEntry(first) &&
    !hasLabels &&
    !readsByColumn(grid, columns)
    ? cells
    : null;
}

/** A box of a ruled table whose label stands in the middle of its cell, lower than the first line of its value. */
function labelledCells(page: PageModel, band: readonly Row[]): Line[][] | null {
  const [top, foot] = [band[0], band.at(-1)];
  const columns =
    band.length > 1 && band.length <= tallestRow ? columnsOfLines(band.flatMap(({ lines }) => lines)) : [];
  const [left, beside] = columns;
  if (!top || !foot || !left || !beside || columns.length > 2) return null;
  const grid = gridOf(band, columns);
  const [label = [], value = []] = columns.map((_, c) => grid.flatMap((row) => row[c] ?? []));
  const [first, last] = [label[0], label.at(-1)];
  if (!first || !last || label.length > 2 || label.slice(0, -1).some(({ text }) => text.endsWith(':'))) return null;
  const isCentred = Math.abs(first.baseline + last.baseline - top.baseline - foot.baseline) < first.size;
  const isBoxed = hasVerticalRule(page.rules, left.to, beside.from, top.baseline, foot.baseline);
  // The words keep their boxes.
  const raised = label.map((line) => ({ ...line, baseline: line.baseline + top.baseline - first.baseline }));
  return isCentred && isBoxed && !top.lines.includes(first) ? [raised, value] : null;
}

function withWrappedReferences(page: PageModel, band: readonly Row[]): Row[] {
  const rows: Row[] = [];
  let next = 0;
  for (const [i, row] of band.entries()) {
    if (i < next) continue;
    const edge = titleEdge(row, band[i + 1]);
    if (edge === null) {
      rows.push(row);
      continue;
    }
    next = i + (titleEdge(row, band[i + 2]) === edge && isIndented(row, band[i + 2]) ? 3 : 2);
    const own = band.slice(i, next);
    const side = (isLeft: boolean): Line[] =>
      own
        .flatMap(({ lines }) => lines.map((line) => wordsOfLines([line]).filter(({ box }) => box[0] < edge === isLeft)))
        .flatMap((words) => (words.length > 0 ? [lineOf(page, words)] : []));
    rows.push(...joinedRow(own, [side(true), side(false)]));
  }
  return rows;
}

function isIndented(row: Row, below: Row | undefined): boolean {
  return (below?.lines[0]?.box[0] ?? 0) > (row.lines[0]?.box[0] ?? 0) + t.indentPt;
}

/** If a file reference in the row continues below, returns where (points) the title beside it begins. */
function titleEdge(row: Row, below: Row | undefined): number | null {
  if (!below || below.lines[0]?.page !== row.lines[0]?.page) return null;
  if (!/\d/u.test(`${row.lines[0]?.text.slice(0, 20)}${below.lines[0]?.text.slice(0, 20)}`)) return null;
  const lower = wordsOfLines(below.lines);
  const tail = untilGap(lower, row.size);
  if (tail.length > referenceWords) return null;
  const upper = wordsOfLines(row.lines);
  const isNumbered =
    /^\(?(?:\p{L}?[\d.-]{1,7}\p{L}?|\p{L})[.)]?$/u.test(upper[0]?.text ?? '') && isIndented(row, below);
  const words = upper.slice(isNumbered ? 1 : 0);
  const beside = lower[tail.length];
  const head = beside ? words.filter(({ box }) => box[0] < beside.box[0] - t.gutterPt) : untilGap(words, row.size);
  const title = words.slice(head.length);
  if (head.length > referenceWords || !head[0] || !tail[0] || !title[0]) return null;
  const edge = title[0].box[0] - t.gutterPt;
  const isAligned = (a: Word, b: Word = a): boolean => Math.abs(a.box[0] - b.box[0]) < t.gutterPt;
  if (!isAligned(head[0], tail[0]) || !isAligned(title[0], beside) || extentOf(tail).to > edge) return null;
  const [start = '', end = ''] = [head, tail].map((own) => own.map(({ text }) => text).join(' '));
  const isReference =
    /\d{2}/u.test(start + end) && !/\p{Ll}{3}|[.):]$/u.test(end) && !start.endsWith(':') && !isSum(end);
  // Without an item number, a whole reference above another is a row of its own.
  const isOpen = isNumbered || /^\p{Lu}[\p{L}. #]{1,12}$|.[-/]$/u.test(start);
  const isTitle = untilGap(title, 2 * row.size).length >= (isNumbered ? 2 : t.proseWords);
  const isApart = edge - extentOf(head).to > t.gutterEm * row.size || (isNumbered && /\d{2}/u.test(start));
  return isApart && isReference && isOpen && isTitle && /^\P{Ll}/u.test(title[0].text) ? edge : null;
}

/** The words before the first gap that is wider than a space. */
function untilGap(words: readonly Word[], size: number): readonly Word[] {
  const at = words.findIndex(({ box }, i) => box[0] - right(words[i - 1]?.box ?? box) > t.gutterEm * size);
  return at < 0 ? words : words.slice(0, at);
}
