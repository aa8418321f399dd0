// Measures the print of a page, with which each of its words is compared.
import type { Box } from '#schemas/pages.ts';
import type { PixelBounds } from '../engine/hocr.ts';
import { quantile } from '../lines/text-lines.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import { type PlacedImage, pixelsOfBox } from '../render/placed-image.ts';
import { tallWords } from './thresholds.ts';
import { usualContrast } from './traces.ts';

export interface Print {
  /** As it was scanned. Cleaning takes streaks for grain, and faint ink for paper. */
  readonly page: GreyImage;
  readonly words: readonly PixelBounds[];
  /** Of 255: that of its ink. */
  readonly contrast: number;
  /** Pixels: the usual height of a word with tall letters. */
  readonly height: number;
}

export function printOf(scan: PlacedImage, boxes: readonly Box[]): Print {
  const page = scan.image;
  const words = boxes.map((box) => pixelsOfBox(scan, box));
  const heights = words.map(([, top, , bottom]) => bottom - top);
  return { page, words, contrast: usualContrast(page, words), height: Math.max(1, quantile(heights, tallWords)) };
}
