// Detects the faults of an old typescript, and makes an image without them, which is then read line by line.

import { isPrint } from '../lines/page-lines.ts';
import { heavyStopsIn } from '../lines/punctuation.ts';
import { lettersAmong, type TextLine, textLinesOf } from '../lines/text-lines.ts';
import { dewarping, restoring as t } from '../restore-thresholds.ts';
import { type Blob, blobsOf } from './blobs.ts';
import { dewarped, type Warp, warpOf } from './dewarp.ts';
import type { GreyImage } from './grey-image.ts';
import { inkOf } from './ink.ts';
import { dashRowsOf, erased } from './leaders.ts';
import { inkGreysOf, withEvenInk } from './uneven-ink.ts';

export interface Restored {
  /** With straight lines, and without rows of dashes. */
  readonly flat: GreyImage;
  /** The same with black letters. */
  readonly sharp: GreyImage;
  /** Null if the lines were straight. */
  readonly warp: Warp | null;
}

/**
 * Null unless the page consists of lines of text with uneven or faint ink, heavy full stops, a curve or rows of dashes.
 * `resolution` is in dpi.
 */
export function restored(image: GreyImage, blobs: readonly Blob[], resolution: number): Restored | null {
  const lines = linesOfText(blobs, resolution);
  if (lines.length === 0) return null;
  const letters = lines.flatMap((line) => line.letters);
  const warp = curveOf(image, resolution, lines);
  const straight = warp ? dewarped(image, warp) : image;
  const reach = t.dashReach * resolution;
  const dashes = dashRowsOf(warp ? blobsOf(inkOf(straight)) : blobs, resolution).filter(([from, y, to]) =>
    letters.some(({ left, top, right, bottom }) => top < y && y < bottom && right > from - reach && left < to + reach),
  );
  const { median, spread } = inkGreysOf(image, letters);
  const isWorn = median >= t.faintInk || (median >= t.wornRibbon.median && spread >= t.wornRibbon.spread);
  const hasHeavyStops = (): boolean => heavyStopsIn(lines.filter(isPrint)) >= t.heavyStops * letters.length;
  if (!warp && !isWorn && dashes.length === 0 && !hasHeavyStops()) return null;
  const flat = erased(straight, dashes);
  return { flat, sharp: withEvenInk(flat, median, resolution), warp };
}

/** Null if the lines of the page are straight. */
export function curveOf(
  image: GreyImage,
  resolution: number,
  lines: readonly TextLine[] = linesOfText(blobsOf(inkOf(image)), resolution),
): Warp | null {
  const letters = lines.flatMap((line) => line.letters);
  return mayBeCurved(lines) ? warpOf(image, letters, resolution) : null;
}

/** Empty if the page is mostly something else. */
function linesOfText(blobs: readonly Blob[], resolution: number): TextLine[] {
  const candidates = lettersAmong(blobs, resolution);
  const lines = textLinesOf(candidates).filter((line) => line.letters.length >= t.lineLetters);
  const letters = lines.flatMap((line) => line.letters);
  return letters.length < t.minLetters || inkIn(letters) < t.lineShare * inkIn(candidates) ? [] : lines;
}

function inkIn(blobs: readonly Blob[]): number {
  return blobs.reduce((sum, { ink }) => sum + ink, 0);
}

/** A quick test, since measuring the curve takes long. */
function mayBeCurved(lines: readonly TextLine[]): boolean {
  const isBent = (line: TextLine): boolean =>
    !isPrint(line) ||
    Math.abs(line.baseline[1] - line.baseline[0]) > dewarping.lineSlope * (line.bounds[2] - line.bounds[0]);
  return lines.filter(isBent).length > dewarping.slopingShare * lines.length;
}
