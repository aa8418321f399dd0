// Finds covered places in which the engine has read nothing. An image of the page would still show what they say.
import type { PixelBounds } from '../engine/hocr.ts';
import { quantile } from '../lines/text-lines.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import type { Print } from './print.ts';
import { hasLightStreaks, isStreaked } from './streaks.ts';
import { isFaint } from './tape.ts';
import { unreadPlaces as t } from './thresholds.ts';
import { traceIn } from './traces.ts';

/** A square of the height of a word. */
interface Cell {
  readonly bounds: PixelBounds;
  /** Of 255: the contrast of its upright strokes. */
  readonly stems: number;
  /** The mean grey of the rows that letters cross. */
  readonly grey: number;
}

/** Cells side by side. */
interface Run {
  readonly bounds: PixelBounds;
  /** The sum of their `stems`. It is highest for the row that lies on the letters. */
  readonly weight: number;
}

export function unreadCoveredPlaces(print: Print): PixelBounds[] {
  const { page, words, contrast, height } = print;
  if (words.length === 0 || height < t.leastHeight) return [];
  const rows = rowsOf(print);
  const usual = (key: 'stems' | 'grey'): number =>
    quantile(
      rows.flat().map((cell) => cell[key]),
      0.5,
    );
  const paper = usual('grey');
  const least = Math.max(t.trace.least, t.trace.noise * usual('stems'));
  const runsOf = (isPart: (cell: Cell) => boolean): Run[] =>
    rows
      .flatMap((row) => runsIn(row.filter(isPart)))
      .filter(({ bounds }) => lengthOf([bounds]) >= t.length.inLine * height);
  const faint = bestOf(
    runsOf(
      (cell) =>
        cell.stems >= least && cell.grey >= t.shaded * paper && isFaint(traceIn(page, cell.bounds).most, contrast),
    ),
  );
  const streaked = bestOf(
    runsOf(({ bounds, grey }) => grey < t.shaded * paper && hasLightStreaks(page, bounds)).filter(({ bounds }) =>
      isStreaked(page, bounds, height),
    ),
  );
  const taped = faint.filter((bounds) => liesLikeText(bounds, print));
  // Faint ink in other places shows through from another page, or is the grain of the paper.
  const isForeign = lengthOf(faint) - lengthOf(taped) > t.foreign * lengthOf(taped);
  return [...streaked.filter((bounds) => liesLikeText(bounds, print)), ...(isForeign ? [] : taped)].map((bounds) =>
    widened(bounds, print),
  );
}

const lengthOf = (all: readonly PixelBounds[]): number => all.reduce((sum, [left, , right]) => sum + right - left, 0);

function wordsInRow({ words, height }: Print, top: number): PixelBounds[] {
  return words.filter(([, above, , below]) => above < top + height && below > top);
}

/** The cells that touch no word, in rows that overlap. */
function rowsOf(print: Print): Cell[][] {
  const { page, height } = print;
  const margin = Math.ceil(t.margin * height);
  const rows: Cell[][] = [];
  for (let top = height; top + 2 * height < page.height; top += Math.ceil(t.step * height)) {
    const words = wordsInRow(print, top);
    const row: Cell[] = [];
    for (let left = height; left + 2 * height < page.width;) {
      const word = words.find(([from, , to]) => from - margin < left + height && to + margin > left);
      const bounds: PixelBounds = [left, top, left + height, top + height];
      if (!word) row.push(cellAt(page, bounds));
      left = word ? word[2] + margin : left + height;
    }
    rows.push(row);
  }
  return rows;
}

/** A stem is darker than the columns on both sides of it. Means of columns are free of noise, rules and edges. */
function cellAt({ width: stride, pixels }: GreyImage, bounds: PixelBounds): Cell {
  const [left, top, right] = bounds;
  const side = right - left;
  const [from, to] = [top + Math.round(t.band[0] * side), top + Math.round(t.band[1] * side)];
  const sums: number[] = [];
  let total = 0;
  for (let x = left; x < right; x += 1) {
    let sum = 0;
    for (let at = from * stride + x, end = to * stride; at < end; at += stride) sum += pixels[at] ?? 0;
    sums.push(sum);
    total += sum;
  }
  const reach = Math.ceil(t.stem * side);
  let most = 0;
  for (let x = reach; x + reach < side; x += 1)
    most = Math.max(most, Math.min(sums[x - reach] ?? 0, sums[x + reach] ?? 0) - (sums[x] ?? 0));
  return { bounds, stems: most / (to - from), grey: total / (side * (to - from)) };
}

/** A run goes on across one other cell, which may be a space. */
function runsIn(cells: readonly Cell[]): Run[] {
  const runs: Cell[][] = [];
  for (const cell of cells) {
    const [left, , right] = cell.bounds;
    const last = runs.at(-1);
    if (last && left - (last.at(-1)?.bounds[2] ?? 0) <= right - left) last.push(cell);
    else runs.push([cell]);
  }
  return runs.map((run) => {
    const [left = 0, top = 0, , bottom = 0] = run[0]?.bounds ?? [];
    const weight = run.reduce((sum, { stems }) => sum + 1 + stems, 0);
    return { bounds: [left, top, run.at(-1)?.bounds[2] ?? left, bottom], weight };
  });
}

/** Several rows find the same place. */
function bestOf(runs: readonly Run[]): PixelBounds[] {
  const kept: PixelBounds[] = [];
  for (const { bounds } of runs.toSorted((one, other) => other.weight - one.weight)) {
    const [from, above, to, below] = bounds;
    if (!kept.some(([left, top, right, bottom]) => from < right && to > left && above <= bottom && below >= top))
      kept.push(bounds);
  }
  return kept;
}

/** It continues a line, or begins where a line near it does. */
function liesLikeText([left, top, right, bottom]: PixelBounds, { words, height }: Print): boolean {
  const isBeside = ([from, above, to, below]: PixelBounds): boolean =>
    Math.abs(above + below - top - bottom) / 2 < t.level * height &&
    Math.max(from - right, left - to) < t.beside * height;
  const startsAlike = ([from, above]: PixelBounds): boolean =>
    Math.abs(from - left) < height && Math.abs(above - top) < t.nextLine * height;
  return words.some(isBeside) || (right - left >= t.length.alone * height && words.some(startsAlike));
}

/** With the letters that the cells have missed at its ends. */
function widened([left, top, right, bottom]: PixelBounds, print: Print): PixelBounds {
  const { height } = print;
  const words = wordsInRow(print, top);
  const margin = Math.ceil(t.margin * height);
  const before = words.flatMap(([, , to]) => (to <= left ? to + margin : []));
  const after = words.flatMap(([from]) => (from >= right ? from - margin : []));
  return [Math.max(left - height, ...before), top, Math.min(right + height, ...after), bottom];
}
