// Measures the contrast of the ink in a word.
import type { PixelBounds } from '../engine/hocr.ts';
import { quantile } from '../lines/text-lines.ts';
import { type GreyImage, white } from '../preprocess/grey-image.ts';
import { tape as t } from './thresholds.ts';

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

function contrastOf(parts: readonly Trace[]): number {
  return quantile(
    parts.map(({ letters }) => letters),
    0.5,
  );
}

export function partsOf(page: GreyImage, [left, top, right, bottom]: PixelBounds, side: number): Trace[] {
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
