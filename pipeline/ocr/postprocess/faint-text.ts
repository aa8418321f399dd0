// Finds text that is too faint for the page's global threshold, darkens it and reads it line by line.

import type { HocrLine, PixelBounds } from '../engine/hocr.ts';
import { type Blob, blobsOf, boundsAround } from '../preprocess/blobs.ts';
import { type GreyImage, white } from '../preprocess/grey-image.ts';
import { type Ink, upTo } from '../preprocess/ink.ts';
import { halved } from '../preprocess/resize.ts';
import { faintText as t } from '../thresholds.ts';
import { isConfident, letterGroups } from './missed-text.ts';

/** Reads one part of an image as one line; positions are those of the image. */
export type ImageReader = (image: GreyImage, part: PixelBounds) => Promise<readonly HocrLine[]>;

/**
 * Returns the lines of faint text that `lines` lacks. Show-through from the back of the sheet is faint too, but
 * mirrored words have low confidence and are dropped. `resolution` is in dpi.
 */
export async function faintLines(
  image: GreyImage,
  ink: Ink,
  lines: readonly HocrLine[],
  resolution: number,
  read: ImageReader,
): Promise<readonly HocrLine[]> {
  const blobs = faintBlobs(image, ink);
  if (blobs.length > t.maxBlobs) return [];
  const groups = letterGroups(lines, blobs, resolution).filter(({ length }) => length >= t.lineLetters);
  if (groups.length === 0) return [];
  const darker = darkened(image);
  const found: HocrLine[] = [];
  for (const group of groups.slice(0, t.maxLines)) found.push(...(await read(darker, boundsAround(group))));
  return found.filter(({ words }) => words.length > 1).some((line) => lines.some((other) => collides(line, other)))
    ? []
    : found.filter(isConfident);
}

/** Faint text that runs into a line of the page is the next sheet, seen through thin typing paper. */
function collides({ bounds: [left, top, right, bottom] }: HocrLine, { words }: HocrLine): boolean {
  const touched = words.filter(
    ({ bounds }) => bounds[0] < right && bounds[2] > left && bounds[1] < bottom + (bottom - top) / 4 && bounds[3] > top,
  );
  return touched.length > 1;
}

/**
 * Pieces of what is darker than paper and not dark enough for ink, in pixels of the image. They are looked for in half
 * the size, so that the grain of the paper is gone.
 */
function faintBlobs(image: GreyImage, ink: Ink): readonly Blob[] {
  return blobsOf(upTo(t.paper, halved(image)))
    .map(({ left, top, right, bottom, ink: pixels }) => ({
      left: left * 2,
      top: top * 2,
      right: right * 2,
      bottom: bottom * 2,
      ink: pixels * 4,
    }))
    .filter((blob) => inkIn(ink, blob) <= t.darkShare * blob.ink);
}

function inkIn({ width, height, pixels }: Ink, { left, top, right, bottom }: Blob): number {
  let sum = 0;
  for (let y = top; y < Math.min(bottom, height); y += 1)
    for (let x = left; x < Math.min(right, width); x += 1) sum += pixels[y * width + x] ?? 0;
  return sum;
}

/** Grey that faint text has becomes black, paper stays white. */
function darkened({ width, height, pixels }: GreyImage): GreyImage {
  const greys = Uint8Array.from({ length: white + 1 }, (_, grey) =>
    Math.max(0, white - ((white - grey) * white) / (white - t.black)),
  );
  return { width, height, pixels: pixels.map((grey) => greys[grey] ?? white) };
}
