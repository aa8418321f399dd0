// Tells the scan of an empty sheet from a photograph or handwriting, in which OCR finds no words either.
import { normaliseBackground } from '../preprocess/background.ts';
import { blobsOf } from '../preprocess/blobs.ts';
import { cropped } from '../preprocess/grey-image.ts';
import { upTo } from '../preprocess/ink.ts';
import { type PlacedImage, resolutionOf } from '../render/placed-image.ts';
import { blankSheets as t } from './thresholds.ts';

export function isBlankSheet(placed: PlacedImage): boolean {
  const { image, scaleX, scaleY } = placed;
  const [left, top] = [Math.floor(t.margin * image.width), Math.floor(t.margin * image.height)];
  const clean = normaliseBackground(image, resolutionOf(placed));
  const body = cropped(clean, [left, top, image.width - left, image.height - top], 0);
  const area = blobsOf(upTo(t.ink, body))
    .map((blob) => [(blob.right - blob.left) / scaleX, (blob.bottom - blob.top) / scaleY] as const)
    .filter((size) => Math.max(...size) >= t.speck)
    .reduce((sum, [width, height]) => sum + width * height, 0);
  return area <= t.maxArea;
}
