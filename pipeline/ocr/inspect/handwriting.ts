// Detects a page of handwriting, which OCR cannot read.
import type { Blob } from '../preprocess/blobs.ts';
import { handwriting as t } from './thresholds.ts';

/**
 * Cursive words are long, thin strokes that all run one way. Printed letters are shorter, smeared words and the shapes
 * of a photograph are denser, and those of a drawing run every way. `confidence` is that of OCR on the whole page.
 */
export function isHandwriting(blobs: readonly Blob[], resolution: number, confidence: number): boolean {
  if (confidence >= t.confidence) return false;
  const shapes = blobs
    .map(({ left, top, right, bottom, ink }) => ({
      width: (right - left) / resolution,
      height: (bottom - top) / resolution,
      ink: ink / resolution ** 2,
    }))
    .filter(({ width, height }) => Math.min(width, height) >= t.speck && Math.max(width, height) <= t.word.max);
  const strokes = shapes.filter(
    ({ width, height, ink }) => Math.max(width, height) >= t.word.min && ink < t.fill * width * height,
  );
  const inkIn = (some: typeof shapes): number => some.reduce((sum, { ink }) => sum + ink, 0);
  const across = strokes.filter(({ width, height }) => width > t.oblong * height).length;
  const down = strokes.filter(({ width, height }) => height > t.oblong * width).length;
  return (
    inkIn(strokes) >= t.inkShare * inkIn(shapes) &&
    Math.max(across, down) >= Math.max(t.minWords, t.oneWay * Math.min(across, down))
  );
}
