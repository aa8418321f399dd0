// Detects the faults of an old typescript, and makes images without them for further OCR passes.
import { restoring as t } from '../restore-thresholds.ts';
import { type Blob, blobsOf } from './blobs.ts';
import { dewarped, type Warp, warpOf } from './dewarp.ts';
import type { GreyImage } from './grey-image.ts';
import { inkOf } from './ink.ts';
import { dashRowsOf, erased } from './leaders.ts';
import { blurred, inkGreysOf, withEvenInk } from './uneven-ink.ts';

export interface Restored {
  readonly sharp: GreyImage;
  /** Without the weave of the ribbon. OCR misreads other letters in it than in the sharp image. */
  readonly soft: GreyImage;
  /** Null if the lines were straight. */
  readonly warp: Warp | null;
}

/** Null unless the page has uneven ink, curved lines or rows of dashes. `resolution` is in dpi. */
export function restored(image: GreyImage, blobs: readonly Blob[], resolution: number): Restored | null {
  const letters = blobs.filter(
    ({ left, top, right, bottom }) =>
      bottom - top >= t.letter.min * resolution &&
      bottom - top <= t.letter.max * resolution &&
      right - left < resolution,
  );
  if (letters.length < t.minLetters) return null;
  const warp = warpOf(image, letters, resolution);
  const flat = warp ? dewarped(image, warp) : image;
  const reach = t.dashReach * resolution;
  const dashes = dashRowsOf(warp ? blobsOf(inkOf(flat)) : blobs, resolution).filter(([from, y, to]) =>
    letters.some(({ left, top, right, bottom }) => top < y && y < bottom && right > from - reach && left < to + reach),
  );
  const { median, spread } = inkGreysOf(image, letters);
  const isWorn = median >= t.wornRibbon.median && spread >= t.wornRibbon.spread;
  if (!warp && !isWorn && dashes.length === 0) return null;
  const plain = erased(flat, dashes);
  const radius = Math.max(1, Math.round(t.blur * resolution));
  return {
    sharp: withEvenInk(plain, median, resolution),
    soft: withEvenInk(blurred(blurred(plain, radius), radius), median, resolution),
    warp,
  };
}
