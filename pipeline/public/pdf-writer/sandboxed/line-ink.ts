// Finds the ink of a line of a scan, whose text layer may be narrower than the writing or lie beside it.
//
//   Anders Holm      Peter Lund      Valdemar Kvist      ← ink
//   Anders Holm Peter Lund Valdemar Kvist                ← layer: "Valdemar Kvist" lies on "Lund"
import type { Ink } from '#pipeline/readers/ocr/preprocess/ink.ts';
import type { Quad, ScanLine } from '../messages.ts';

/** Samples in the height of a line. All lengths here are in samples. */
export const height = 24;
/** Above and below the middle of a line: how far its ink may drift, and the part that every letter reaches. */
const [reach, core] = [60, 7];
/** The nearest and furthest place for the edge between two lines. */
const [minEdge, maxEdge] = [14, 24];
/** A longer horizontal stroke is a ruling line. */
const maxStroke = 4 * height;
/** Dark samples in the core of a column. Fewer are specks, or the rest of a ruling line. */
const minWriting = 2;
/** How far the middle of a line may move from one step to the next, which allows a slope of 5°. */
const maxDrift = 2;
/** The row in the middle of the lowercase letters, which is below that of the box. */
const letterMiddle = { type: 2, handwriting: 6 } as const;
/** How far the middle of the writing may be from there. Further off, it may be that of the next line. */
const maxOffset = 7;
/** Of the steps of a box. */
const minWrittenShare = 0.3;
/** The narrowest space between words, and how far from it the edge of a word's box may be. */
const [minSpace, tolerance] = [4, 5];

export type Range = readonly [from: number, to: number];

/** A piece of a line, as long as the line is high. */
export interface Step {
  readonly from: number;
  readonly to: number;
  readonly top: number;
  readonly bottom: number;
}

/** The ink along a line, across the whole page. Columns count from the start of its box, and rows from its middle. */
export class LineInk {
  /** Of the line's box. */
  readonly length: number;
  /** The row of the writing that is nearest to the box. */
  readonly #middle: number;
  readonly #expectedMiddle: number;
  readonly #origin: readonly [number, number];
  /** Points from one sample to the next, along the line. */
  readonly #along: readonly [number, number];
  /** The columns that are on the page. */
  readonly #page: Range;
  readonly #rows: Uint8Array[];

  /** `scale` is in pixels per point. */
  constructor(ink: Ink, scale: number, { quad, placement }: ScanLine) {
    const [[x0, y0] = [0, 0], [x1, y1] = [0, 0], , [x3, y3] = [0, 0]] = quad;
    const [sample, angle] = [Math.max(4, Math.hypot(x3 - x0, y3 - y0)) / height, Math.atan2(y1 - y0, x1 - x0)];
    this.length = Math.round(Math.hypot(x1 - x0, y1 - y0) / sample);
    this.#origin = [(x0 + x3) / 2, (y0 + y3) / 2];
    this.#along = [sample * Math.cos(angle), sample * Math.sin(angle)];
    const [width, tall] = [ink.width / scale, ink.height / scale];
    this.#page = this.rangeOf([0, width].flatMap((x) => [0, tall].map((y) => [x, y] as const)));
    this.#rows = Array.from({ length: 2 * reach + 1 }, (_, row) => this.#sampled(ink, scale, row - reach));
    this.#expectedMiddle = letterMiddle[placement === 'estimated' ? 'handwriting' : 'type'];
    this.#middle = this.#middleOf([0, this.length], this.#expectedMiddle, minEdge);
  }

  #sampled({ width, height: rows, pixels }: Ink, scale: number, row: number): Uint8Array {
    const [[first, last], [dx, dy]] = [this.#page, this.#along];
    const [left, top] = this.#pointAt(first, row);
    const samples = new Uint8Array(last - first + 1);
    for (let at = 0, stroke = 0; at < samples.length; at += 1) {
      const [x, y] = [Math.floor((left + at * dx) * scale), Math.floor((top + at * dy) * scale)];
      const isDark = x >= 0 && x < width && y >= 0 && y < rows && pixels[y * width + x] === 1;
      if (isDark) samples[at] = 1;
      else if (stroke > maxStroke) samples.fill(0, at - stroke, at);
      stroke = isDark ? stroke + 1 : 0;
    }
    return samples;
  }

  #pointAt(column: number, row: number): [number, number] {
    const [[x, y], [dx, dy]] = [this.#origin, this.#along];
    return [x + column * dx - row * dy, y + column * dy + row * dx];
  }

  /** The columns of an area. */
  rangeOf(quad: Quad): Range {
    const [[left, top], [dx, dy]] = [this.#origin, this.#along];
    const columns = quad.map(([x, y]) => ((x - left) * dx + (y - top) * dy) / (dx * dx + dy * dy));
    return [Math.round(Math.min(...columns)), Math.round(Math.max(...columns))];
  }

  /** Whether the middle of an area is in the row of this line. */
  isBeside([[x0, y0] = [0, 0], , [x2, y2] = [0, 0]]: Quad): boolean {
    const [x, y, [left, top], [dx, dy]] = [(x0 + x2) / 2, (y0 + y2) / 2, this.#origin, this.#along];
    return Math.abs((y - top) * dx - (x - left) * dy) / (dx * dx + dy * dy) < minEdge;
  }

  /** The area around some steps. */
  quadOf(steps: readonly Step[]): Quad {
    const [from, top] = [Math.min(...steps.map((step) => step.from)), Math.min(...steps.map((step) => step.top))];
    const [to, bottom] = [Math.max(...steps.map((step) => step.to)), Math.max(...steps.map((step) => step.bottom))];
    return [this.#pointAt(from, top), this.#pointAt(to, top), this.#pointAt(to, bottom), this.#pointAt(from, bottom)];
  }

  #count([from, to]: Range, [top, bottom]: Range): number {
    let count = 0;
    for (let row = top; row <= bottom; row += 1)
      for (let column = from; column < to; column += 1) count += this.#rows[row + reach]?.[column - this.#page[0]] ?? 0;
    return count;
  }

  /** The gutter of a book, the edge of a sheet or a border in a table. */
  #isBarrier(column: number): boolean {
    const isDark = (row: number): boolean => this.#count([column - 1, column + 2], [row, row]) > 0;
    for (let row = -reach; row <= reach; row += 1) if (!isDark(row)) return false;
    return true;
  }

  #isWritten(column: number, middle = 0): boolean {
    return this.#count([column, column + 1], [middle - core, middle + core]) >= minWriting;
  }

  /** Whether the box lies on a row of writing, and neither on bare paper nor between two rows. */
  get isOnWriting(): boolean {
    const starts = Array.from({ length: Math.ceil(this.length / height) }, (_, index) => index * height);
    const rows = [this.#middle - (core >> 1), this.#middle + (core >> 1)] as const;
    const written = starts.filter((from) => this.#count([from, from + height], rows) >= core);
    return (
      Math.abs(this.#middle - this.#expectedMiddle) <= maxOffset && written.length >= minWrittenShare * starts.length
    );
  }

  /** The widest run of bare paper that lies at the given columns. Null if it is no space between words. */
  spaceAt([from, to]: Range): Range | null {
    let widest: Range = [0, 0];
    for (let column = Math.min(from, to) - tolerance; column <= Math.max(from, to) + tolerance; column += 1) {
      if (this.#isWritten(column)) continue;
      let [start, end] = [column, column + 1];
      while (start > column - height && !this.#isWritten(start - 1)) start -= 1;
      while (end < column + height && !this.#isWritten(end)) end += 1;
      if (end - start > widest[1] - widest[0]) widest = [start, end];
    }
    return widest[1] - widest[0] >= minSpace ? widest : null;
  }

  /** Whether the writing begins and ends where the box does. */
  get endsWithBox(): boolean {
    const hasWriting = (from: number, to: number): boolean =>
      Array.from({ length: to - from }, (_, index) => from + index).some(
        (column) => this.#isWritten(column) && !this.#isBarrier(column),
      );
    const [near, end] = [height / 2, this.length];
    const isInside = hasWriting(0, near) && hasWriting(end - near, end);
    return isInside && !hasWriting(-height, -tolerance) && !hasWriting(end + tolerance, end + height);
  }

  /** Follows the writing through the box and beyond both its ends, over gaps of up to `maxGap` line heights. */
  follow(maxGap: number): Step[] {
    const centre = this.length >> 1;
    const middle = this.#middleOf([centre - 2 * height, centre + 2 * height], this.#middle, maxDrift);
    return [-1, 1].flatMap((direction) => this.#walk(centre, middle, direction, maxGap * height));
  }

  #walk(start: number, startMiddle: number, direction: number, maxGap: number): Step[] {
    const boxEnd = direction < 0 ? 0 : this.length;
    const steps: Step[] = [];
    let [middle, last] = [startMiddle, boxEnd];
    const isBeyond = (column: number, end: number): boolean => (column - end) * direction > 0;
    const pageEnd = this.#page[direction < 0 ? 0 : 1];
    for (let column = start; !isBeyond(column, last + direction * maxGap); column += direction) {
      if (isBeyond(column, pageEnd) || (isBeyond(column, boxEnd) && this.#isBarrier(column))) break;
      if ((column - start) % height === 0) {
        const from = direction < 0 ? column - height : column;
        middle = this.#middleOf([from - height, from + 2 * height], middle, maxDrift);
        const range = [from, from + height] as const;
        const [top, bottom] = [this.#edgeOf(range, middle, -1), this.#edgeOf(range, middle, 1)];
        steps.push({ from, to: from + height, top, bottom });
      }
      if (isBeyond(column, last) && this.#isWritten(column, middle)) last = column;
    }
    // Writing that runs off the image is on the facing page.
    const end = (Math.abs(pageEnd - last) < height && Number.isFinite(maxGap) ? boxEnd : last) + direction * core;
    return clipped(steps, direction < 0 ? [end, Infinity] : [-Infinity, end]);
  }

  /** The row near `expected` around which the writing is densest. */
  #middleOf(columns: Range, expected: number, maxMove: number): number {
    const inkAt = (row: number): number => this.#count(columns, [row - core + 2, row + core - 2]);
    let [best, most] = [expected, inkAt(expected) + height];
    for (let row = expected - maxMove; row <= expected + maxMove; row += 1) {
      const ink = Math.abs(row) + maxEdge <= reach ? inkAt(row) - Math.abs(row - expected) : 0;
      if (ink > most) [best, most] = [row, ink];
    }
    return best;
  }

  /** The row with the least ink above or below the line. */
  #edgeOf(columns: Range, middle: number, direction: number): number {
    let [best, least] = [middle, Infinity];
    for (let distance = minEdge; distance <= maxEdge; distance += 1) {
      const row = middle + direction * distance;
      const ink = this.#count(columns, [row - 1, row + 1]);
      if (ink < least) [best, least] = [row, ink];
    }
    return best;
  }
}

export function clipped(steps: readonly Step[], [first, last]: Range): Step[] {
  return steps
    .map((step) => ({ ...step, from: Math.max(first, step.from), to: Math.min(last, step.to) }))
    .filter(({ from, to }) => from < to);
}

/** A step as high as the line's box and its accents. */
export const stepOver = ([from, to]: Range): Step => ({ from, to, top: -minEdge - 2, bottom: minEdge + 2 });
