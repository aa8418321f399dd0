// Reads the watermark that preprocessing separated from a scan, whether it is level or diagonal.
import type { HocrWord, PixelBounds } from '../engine/hocr.ts';
import { type Blob, blobsOf, boundsAround } from '../preprocess/blobs.ts';
import { cropped, deskewed, type GreyImage } from '../preprocess/grey-image.ts';
import { inkOf } from '../preprocess/ink.ts';
import type { Reading } from '../preprocess/orientation.ts';
import { watermarks as t } from '../thresholds.ts';

/** Pixels of white that Tesseract needs around a line. */
const margin = 20;

/** Each word has the bounds of the whole watermark, in pixels of the page image, which is `scale` times as large. */
export async function readWatermark(
  shapes: GreyImage,
  scale: number,
  { engine, resolution, languages }: Reading,
): Promise<HocrWord[]> {
  const letters = blobsOf(inkOf(shapes));
  const bounds = boundsAround(letters);
  const [left, top, right, bottom] = bounds;
  const level = deskewed(cropped(shapes, bounds, Math.ceil((bottom - top) / 2)), angleOf(letters));
  const levelled = blobsOf(inkOf(level));
  if (levelled.length === 0) return [];
  const lines = await engine.read(cropped(level, boundsAround(levelled), margin), resolution, languages, {
    layout: 'line',
  });
  const onPage: PixelBounds = [left * scale, top * scale, right * scale, bottom * scale];
  return lines
    .flatMap(({ words }) => words)
    .filter(({ confidence }) => confidence >= t.confidence)
    .map((word) => ({ ...word, bounds: onPage }));
}

/** Degrees by which the line from the first letter to the last falls to the right. */
function angleOf(letters: readonly Blob[]): number {
  const largest = letters.reduce((max, { ink }) => Math.max(max, ink), 0);
  const sorted = letters.filter(({ ink }) => 4 * ink > largest).sort((a, b) => a.left - b.left);
  const [first, last] = [sorted[0], sorted.at(-1)];
  if (!first || !last) return 0;
  return (
    (Math.atan2(last.top + last.bottom - first.top - first.bottom, last.left + last.right - first.left - first.right) *
      180) /
    Math.PI
  );
}
