// Measures how faint ink is. Correction tape leaves a trace of it that an engine can read, and a reader hardly sees.
import type { PixelBounds } from '../engine/hocr.ts';
import { quantile } from '../lines/text-lines.ts';
import { type GreyImage, white } from '../preprocess/grey-image.ts';
import type { Print } from './print.ts';
import { tape as t, unreadPlaces } from './thresholds.ts';

/** The contrasts in a part of a word, of 255. */
export interface Trace {
  /** Along the rows that every letter crosses, so that a rule or the edge of the tape does not count. */
  readonly letters: number;
  /** The most in any row. Dots and dashes have only this. */
  readonly most: number;
}

/** The contrast of a page's own ink. */
export function usualContrast(page: GreyImage, words: readonly PixelBounds[]): number {
  return quantile(
    words.map((bounds) => contrastOf(partsOf(page, bounds, bounds[3] - bounds[1]))),
    t.usualInk,
  );
}

/**
 * Also if only a stretch of it is faint, since an engine can join a covered word to its neighbour. A part without any
 * trace of ink counts only if `bareCounts`.
 */
export function isTaped({ page, contrast, height }: Print, bounds: PixelBounds, bareCounts: boolean): boolean {
  const parts = partsOf(page, bounds, t.part * Math.min(height, bounds[3] - bounds[1]));
  if (parts.every(({ most }) => isFaint(most, contrast))) return true;
  const faint = parts.map(({ most }) => (bareCounts || most >= unreadPlaces.trace.least) && isFaint(most, contrast));
  const isStretch = (at: number): boolean => faint.slice(at, at + t.stretch).filter(Boolean).length === t.stretch;
  return 2 * faint.filter(Boolean).length > faint.length || faint.some((_, at) => isStretch(at));
}

/** Whether most lines begin, or most lines end, beside their ink. So do those of a text layer that is out of place. */
export function reachesIntoMargin({ page, words, contrast, height }: Print): boolean {
  return [-1, 1].some((side) => {
    const outermost = words.filter(([left, top, , bottom]) => {
      const middle = (top + bottom) / 2;
      return !words.some(([from, above, , below]) => side * (from - left) > 0 && above < middle && below > middle);
    });
    const bare = outermost.filter((bounds) =>
      isFaint(partsOf(page, bounds, t.part * height).at(side < 0 ? 0 : -1)?.most ?? 0, contrast),
    );
    return 2 * bare.length > outermost.length;
  });
}

export function isFaint(contrast: number, usual: number): boolean {
  return contrast < t.contrast * usual;
}

function contrastOf(parts: readonly Trace[]): number {
  return quantile(
    parts.map(({ letters }) => letters),
    0.5,
  );
}

function partsOf(page: GreyImage, [left, top, right, bottom]: PixelBounds, side: number): Trace[] {
  const count = Math.max(1, Math.round((right - left) / Math.max(1, side)));
  const edge = (at: number): number => left + Math.round((at * (right - left)) / count);
  // A narrow box may hold only the stem of a letter.
  const reach = Math.max(1, Math.round((side - (right - left)) / 2));
  return Array.from({ length: count }, (_, at) => traceIn(page, [edge(at) - reach, top, edge(at + 1) + reach, bottom]));
}

export function traceIn({ width, height, pixels }: GreyImage, [left, top, right, bottom]: PixelBounds): Trace {
  const ranges: number[] = [];
  for (let y = Math.max(0, top); y < Math.min(height, bottom); y += 1) {
    let darkest: number = white;
    let lightest = 0;
    for (let at = y * width + Math.max(0, left), end = y * width + Math.min(width, right); at < end; at += 1) {
      const grey = pixels[at] ?? white;
      if (grey < darkest) darkest = grey;
      if (grey > lightest) lightest = grey;
    }
    ranges.push(Math.max(0, lightest - darkest));
  }
  const band = ([from, to]: readonly [number, number]): number[] =>
    ranges.slice(Math.floor(from * ranges.length), Math.ceil(to * ranges.length));
  return { letters: quantile(band(t.band), 0.5), most: Math.max(0, ...band(t.ownRows)) };
}
