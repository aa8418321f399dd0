// Tightens Tesseract's word boxes, which are a few pixels too large, around their ink.
import type { HocrLine, PixelBounds } from '../engine/hocr.ts';
import type { Ink } from '../preprocess/ink.ts';

/** The lines with every word's box drawn in to its ink; a word without ink keeps its box. */
export function tightenBounds(lines: readonly HocrLine[], ink: Ink): readonly HocrLine[] {
  return lines.map((line) => ({
    ...line,
    words: line.words.map((word) => ({ ...word, bounds: inkBounds(ink, word.bounds) })),
  }));
}

function inkBounds(ink: Ink, bounds: PixelBounds): PixelBounds {
  const [left, top, right, bottom] = bounds;
  let [first, last] = [top, bottom];
  while (first < last && !hasInk(ink, first, left, right)) first += 1;
  while (last > first && !hasInk(ink, last - 1, left, right)) last -= 1;
  return first === last ? bounds : [left, first, right, last];
}

function hasInk({ width, height, pixels }: Ink, y: number, left: number, right: number): boolean {
  if (y < 0 || y >= height) return false;
  return pixels.subarray(y * width + left, y * width + right).includes(1);
}
