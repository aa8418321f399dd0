// Detects the rotation, in quarter turns, that makes an image upright.

import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { Engine } from '../engine/engine.ts';
import type { HocrLine } from '../engine/hocr.ts';
import { meanConfidence } from '../ocr-page.ts';
import { skews, orientation as t } from '../thresholds.ts';
import { blobsOf } from './blobs.ts';
import { type GreyImage, turned } from './grey-image.ts';
import type { Ink } from './ink.ts';
import { inkOf } from './ink.ts';
import { erased, leadersOf } from './leaders.ts';
import { halved } from './resize.ts';
import { type Slope, slopeOf } from './skew.ts';

/** The engine and settings for the OCR passes on one page. */
export interface Reading {
  readonly engine: Engine;
  readonly resolution: number;
  readonly languages: readonly OcrLanguage[];
}

export interface Slopes {
  /** Of the lines across the image. */
  readonly across: Slope;
  /** Of the lines across the image once it is rotated clockwise by 90°. */
  readonly down: Slope;
}

/** Estimates skew on a downscaled image, which is faster and sufficient. */
export function slopesOf(image: GreyImage, resolution: number): Slopes {
  if (resolution > skews.fine) return slopesOf(halved(image), resolution / 2);
  const ink = inkOf(image);
  return { across: slopeOf(ink, resolution), down: slopeOf(turned(ink, 90), resolution) };
}

/** True where lines run up and down the image, not across it. */
export function isSideways({ across, down }: Slopes): boolean {
  return down.sharpness > across.sharpness * t.sideways;
}

/** Whether an image reads better as it is (0) or upside down (180): a strip of it is tried both ways. */
export async function detectRotation(image: GreyImage, reading: Reading): Promise<0 | 180> {
  const leaders = leadersOf(blobsOf(inkOf(image)), reading.resolution).map(({ bounds }) => bounds);
  const strip = fullestStrip(erased(image, leaders), Math.round(reading.resolution * t.strip));
  const upright = confidenceOf(await readStrip(strip, reading));
  // Confidence is at most 1, so a second pass could not win.
  if (upright + t.margin >= 1) return 0;
  const upsideDown = confidenceOf(await readStrip(turned(strip, 180), reading));
  return upsideDown > upright + t.margin ? 180 : 0;
}

/** True where words are so uncertain that the page may be upside down. */
export function mayBeUpsideDown(lines: readonly HocrLine[]): boolean {
  return lettersOf(lines) >= t.minLetters && confidenceOf(lines) < t.doubtful;
}

function readStrip(strip: GreyImage, { engine, resolution, languages }: Reading): Promise<readonly HocrLine[]> {
  return engine.read(strip, resolution, languages);
}

/** Rows with the most ink: lines of text, whatever the page has besides. */
function fullestStrip(image: GreyImage, rows: number): GreyImage {
  const { width, height, pixels } = image;
  if (rows >= height) return image;
  const inRow = inkInRows(inkOf(image));
  let [sum, best, top] = [0, -1, 0];
  for (let y = 0; y < height; y += 1) {
    sum += (inRow[y] ?? 0) - (inRow[y - rows] ?? 0);
    if (y >= rows && sum > best) [best, top] = [sum, y - rows];
  }
  return { width, height: rows, pixels: pixels.slice(top * width, (top + rows) * width) };
}

function inkInRows({ width, height, pixels }: Ink): Uint32Array {
  const counts = new Uint32Array(height);
  for (let at = pixels.indexOf(1); at !== -1; at = pixels.indexOf(1, at + 1)) {
    const row = Math.floor(at / width);
    counts[row] = (counts[row] ?? 0) + 1;
  }
  return counts;
}

/** Mean over the letters, 0..1. */
export function confidenceOf(lines: readonly HocrLine[]): number {
  return meanConfidence(lines.flatMap((line) => line.words));
}

function lettersOf(lines: readonly HocrLine[]): number {
  return lines.reduce((sum, { words }) => sum + words.reduce((letters, { text }) => letters + text.length, 0), 0);
}
