// Words of all pages → the parts of each page that are read one after the other: text over the whole width, and columns
// of one width as newspapers and bulletins set them.
//
//   ────── PROCEEDINGS ──────
//   The board met in      MINUTES             ← columns of one width, full of lines, and nothing crosses between
//   the court house …     Moved by Ek, …

import type { PageModel, Word } from '#schemas/pages.ts';
import { extentOf, rowsBy, rulesAcross } from '../geometry/measures.ts';
import { bodySize } from '../geometry/watermarks.ts';
import { baselineOf, sizeOf } from '../lines.ts';
import { type PrintColumn, right } from '../model.ts';
import { isScan } from '../scans/scan.ts';
import { layoutThresholds } from '../thresholds.ts';
import { beginsOf, crowded } from './begins.ts';
import { printThresholds as t } from './print-thresholds.ts';

export interface PrintPart {
  readonly words: readonly Word[];
  /** Null for text that is not set in columns. */
  readonly column: PrintColumn | null;
  /** All its lines are one heading. */
  readonly heading?: boolean;
}

/**
 * Given the pages and the words that are read on each, returns the parts of each page that has columns, by page number.
 * Where one page is set so, fewer lines tell it of the others: the last one is not full.
 */
export function printColumns(
  pages: readonly PageModel[],
  wordsOf: (page: PageModel) => readonly Word[],
): ReadonlyMap<number, readonly PrintPart[]> {
  const full = pages.map((page) => partsOf(page, wordsOf(page), t.rows));
  const counts = new Set(full.flatMap((parts) => columnCounts(parts)));
  const found = pages.map((page, i) => {
    const parts = full[i] ?? [];
    if (parts.length > 1) return parts;
    return counts.size === 0 ? shortColumns(page, wordsOf(page)) : partsOf(page, wordsOf(page), t.fewRows, counts);
  });
  return new Map(pages.flatMap((page, i) => ((found[i]?.length ?? 0) > 1 ? [[page.number, found[i] ?? []]] : [])));
}

/** A page that has little else needs fewer lines in a column, if sentences plainly wrap in each. */
function shortColumns(page: PageModel, words: readonly Word[]): PrintPart[] {
  if (words.length > t.shortPageWords) return [];
  const parts = partsOf(page, words, t.shortRows);
  const columns = parts.flatMap((part) => (part.column ? [part.words] : []));
  const wraps = (column: readonly Word[]): boolean => {
    const lines = linesOf(column);
    const lowercase = lines.filter(([word]) => /^\p{Ll}/u.test(word?.text ?? '')).length;
    return (
      lowercase >= t.wrapShare * lines.length && fullCount(lines, extentOf(column).width) >= t.fullLines * lines.length
    );
  };
  return columns.flat().length >= t.shortPageShare * words.length && columns.every(wraps) ? parts : [];
}

/** How many columns stand beside each other. */
function columnCounts(parts: readonly PrintPart[]): number[] {
  return parts.flatMap(({ column }, i) => {
    if (!column || parts[i + 1]?.column?.shift) return [];
    const first = parts.slice(0, i + 1).findLastIndex((part) => part.column?.shift === 0);
    return [i - first + 1];
  });
}

const linesOf = (words: readonly Word[]): Word[][] => rowsBy(words, () => t.sameRowPt);
const anyCount: ReadonlySet<number> = new Set([2, 3, 4]);

/** The parts of one page: the tallest band of columns, with what stands above and below it in turn. */
function partsOf(page: PageModel, words: readonly Word[], rows: number, counts = anyCount): PrintPart[] {
  if (words.length === 0) return [];
  const band = bandOn(page, words, rows, counts);
  if (!band) return [{ words, column: null }];
  const above = words.filter(({ baseline }) => baseline < band.from);
  const below = words.filter(({ baseline }) => baseline > band.to);
  return [...partsOf(page, above, rows, counts), ...band.parts, ...partsOf(page, below, rows, counts)];
}

interface Band {
  /** Baselines (points) of its first and last line. */
  readonly from: number;
  readonly to: number;
  readonly parts: readonly PrintPart[];
}

function bandOn(page: PageModel, words: readonly Word[], rows: number, counts: ReadonlySet<number>): Band | null {
  const edges = crowded(beginsOf(words, t.edgePt), rows).map((at) => at * t.edgePt);
  const { from: left, to } = extentOf(words);
  const bands = [...counts].flatMap((count) => {
    const gutters = guttersFor(edges, left, to, count);
    return gutters ? (bandBetween(page, words, gutters, rows) ?? []) : [];
  });
  return bands.toSorted((a, b) => b.to - b.from - (a.to - a.from))[0] ?? null;
}

/** The edges that part a width into so many equal columns; null where one is missing. */
function guttersFor(edges: readonly number[], left: number, to: number, count: number): number[] | null {
  const drift = t.driftShare * (to - left);
  const gutters = Array.from({ length: count - 1 }, (_, k) => {
    const wanted = left + ((k + 1) * (to + t.betweenPt - left)) / count;
    const nearest = edges.reduce((best, x) => (Math.abs(x - wanted) < Math.abs(best - wanted) ? x : best), Infinity);
    return Math.abs(nearest - wanted) < drift ? nearest - t.edgePt : null;
  });
  return gutters.includes(null) ? null : gutters.flatMap((gutter) => gutter ?? []);
}

/** The longest stretch in which no word stands in a gutter, if all its columns are full of lines. */
function bandBetween(page: PageModel, words: readonly Word[], gutters: readonly number[], rows: number): Band | null {
  const open = openStretch(words, gutters);
  if (columnsOf(open, gutters).some(({ length }) => length < rows)) return null;
  const inside = belowTitle(page, belowHeader(page, open), gutters);
  const columns = columnsOf(inside, gutters);
  const edges = columns.map(extentOf);
  const width = Math.max(...edges.map(({ from, to }) => to - from));
  const shares = columns.map((column) => fullShareOf(page, column, width, rows));
  const share = shares.reduce((sum, own) => sum + own, 0) / shares.length;
  const isFull = Math.min(...shares) >= t.leastFull && share >= t.fullLines;
  if (!isFull && !areIndependent(page, columns, width, rows)) return null;
  const baselines = inside.map(({ baseline }) => baseline);
  const [from, to] = [Math.min(...baselines), Math.max(...baselines)];
  // Printed lines that cross a gutter part the rows of a table.
  const crossing = gutters.flatMap((x) => rulesAcross(page.rules, x, t.gutterPt, from, to));
  if (new Set(crossing.map(({ y1 }) => Math.round(y1 / t.edgePt))).size > t.rules) return null;
  const shift = edges[0]?.from ?? 0;
  const parts = columns.map((column, i) => {
    const own = edges[i] ?? { from: 0, to: 0 };
    return { words: column, column: { from: own.from, to: own.from + width, shift: own.from - shift } };
  });
  return { from, to, parts };
}

/** Of the words between two neighbouring bars, those of the stretch with most; the upper of equals. */
function openStretch(words: readonly Word[], gutters: readonly number[]): Word[] {
  const barred = [-Infinity, Infinity];
  for (const { box, baseline } of words)
    for (const x of gutters) if (box[0] < x && right(box) > x - t.gutterPt) barred.push(baseline);
  const bars = new Float64Array(barred).sort();
  const counts = new Array<number>(bars.length).fill(0);
  const stretches = words.map(({ baseline }) => stretchOf(bars, baseline));
  for (const stretch of stretches) counts[stretch] = (counts[stretch] ?? 0) + 1;
  counts[0] = 0;
  const most = counts.indexOf(Math.max(...counts.slice(1)), 1);
  return words.filter((_, i) => stretches[i] === most);
}

/** The bar (its place among them, from 1) that ends the stretch in which a baseline lies clear of both; 0 for none. */
function stretchOf(bars: Float64Array, baseline: number): number {
  let low = 1;
  let high = bars.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((bars[middle] ?? 0) < baseline) low = middle + 1;
    else high = middle;
  }
  const from = bars[low - 1] ?? -Infinity;
  const to = bars[low] ?? Infinity;
  return baseline > from + t.sameRowPt && baseline < to - t.sameRowPt ? low : 0;
}

function columnsOf(words: readonly Word[], gutters: readonly number[]): Word[][] {
  return [0, ...gutters].map((from, i) =>
    words.filter(({ box }) => box[0] >= from && box[0] < (gutters[i] ?? Infinity)),
  );
}

/** Without the running header of a scan, whose parts may each stand above one column. */
function belowHeader(page: PageModel, words: readonly Word[]): readonly Word[] {
  const [first, second] = isScan(page) ? rowsBy(words, (word) => sizeOf(page, word) / 2) : [];
  if (!first?.[0] || !second?.[0] || first[0].baseline > layoutThresholds.furnitureZone * page.height) return words;
  const isApart = second[0].baseline - first[0].baseline > t.headerEm * bodySize(page, words);
  return isApart ? words.filter((word) => !first.includes(word)) : words;
}

/** Without the few lines at the head that stand above one column only: a short title in the middle. */
function belowTitle(page: PageModel, words: readonly Word[], gutters: readonly number[]): readonly Word[] {
  const columns = columnsOf(words, gutters);
  const heads = columns.map((column) => Math.min(...column.map(({ baseline }) => baseline)));
  const top = Math.max(...heads) - t.sameRowPt;
  const title = words.filter(({ baseline }) => baseline < top);
  if (linesOf(title).length > t.titleLines || columns.slice(1).some((own) => runsFromAbove(page, own, top)))
    return words;
  return words.filter(({ baseline }) => baseline >= top);
}

/** The column's text begins a line or two above a height, as it does if another column begins with a blank line. */
function runsFromAbove(page: PageModel, column: readonly Word[], top: number): boolean {
  const starts = linesOf(column).flatMap(([word]) => word ?? []);
  const count = starts.findIndex(({ baseline }) => baseline >= top);
  if (count < 1 || count > t.unevenLines) return false;
  const { from } = extentOf(column);
  return starts.slice(0, count).every((word, i) => {
    const [em, next] = [sizeOf(page, word), starts[i + 1] ?? word];
    return word.box[0] - from < t.indentEm * em && next.baseline - word.baseline < t.whiteEm * em;
  });
}

/** Share of the lines that are as wide as the column and of several words; 0 for few lines or wide white between them. */
function fullShareOf(page: PageModel, words: readonly Word[], width: number, rows: number): number {
  const lines = linesOf(words);
  if (lines.length < rows || gapCount(page, lines, t.whiteEm) > t.whites) return 0;
  return fullCount(lines, width) / lines.length;
}

function fullCount(lines: readonly Word[][], width: number): number {
  return lines.filter((line) => line.length >= t.lineWords && extentOf(line).width > t.fullShare * width).length;
}

function gapCount(page: PageModel, lines: readonly Word[][], em: number): number {
  return lines.filter(([word], i) => {
    const above = lines[i - 1]?.[0];
    return word && above && word.baseline - above.baseline > em * sizeOf(page, word);
  }).length;
}

/** Columns of short paragraphs. The cells of a table share baselines and are painted row by row; these do not, or are not. */
function areIndependent(page: PageModel, columns: readonly Word[][], width: number, rows: number): boolean {
  const lines = columns.map(linesOf);
  const isText = (own: Word[][]) =>
    own.length >= rows &&
    fullCount(own, width) >= t.independentFull &&
    gapCount(page, own, t.headingWhiteEm) <= t.whites;
  if (!lines.every(isText)) return false;
  const baselines = lines.map((own) => own.map(baselineOf));
  const isUnaligned = baselines.slice(1).every((own, i) => {
    const left = baselines[i] ?? [];
    const aligned = own.filter((y) => left.some((other) => Math.abs(other - y) < t.alignedPt));
    return aligned.length < t.alignedShare * Math.min(own.length, left.length);
  });
  return isUnaligned || arePaintedInTurn(page, columns);
}

/** The order of recognised words is only the OCR engine's guess. */
function arePaintedInTurn({ words }: PageModel, columns: readonly Word[][]): boolean {
  if (columns.flat().some((word) => word.hidden || word.confidence !== undefined)) return false;
  const columnOf = new Map(columns.flatMap((column, i) => column.map((word) => [word, i] as const)));
  const order = words.flatMap((word) => columnOf.get(word) ?? []);
  return order.every((column, i) => column >= (order[i - 1] ?? 0));
}
