// Detects a page of handwriting, which OCR cannot read.
import { type Blob, blobsOf } from '../preprocess/blobs.ts';
import { type GreyImage, turned } from '../preprocess/grey-image.ts';
import { scaled } from '../preprocess/resize.ts';
import { inkLines, strokesOf, workingSide } from './ink-lines.ts';
import { script, handwriting as t } from './thresholds.ts';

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

/**
 * Finds the hands that `isHandwriting` misses: steep or faint ones, and photographs with a wrong resolution. The page has
 * lines of long, thin strokes, of which OCR has read next to nothing. `sureLetters` counts what it has read.
 */
export function hasUnreadScript(page: GreyImage, sureLetters: number): boolean {
  const image = scaled(page, workingSide / Math.max(page.width, page.height));
  let [all, inStrokes] = [0, 0];
  for (const { left, top, right, bottom, ink } of blobsOf(strokesOf(image))) {
    const [short, long] = [Math.min(right - left, bottom - top), Math.max(right - left, bottom - top)];
    if (short >= script.speck) all += ink;
    if (short >= script.speck && long > script.stroke.min && long < script.stroke.max && ink < t.fill * short * long)
      inStrokes += ink;
  }
  if (inStrokes <= script.inkShare * all) return false;
  return ([0, 90] as const).some((turn) => {
    const { lines, spacing } = inkLines(turned(image, turn));
    const lengths = lines.map((line) => ((line.at(-1)?.[0] ?? 0) - (line[0]?.[0] ?? 0)) / spacing);
    const long = lengths.filter((length) => length >= script.lineLength);
    const total = (some: readonly number[]): number => some.reduce((sum, length) => sum + length, 0);
    return (
      long.length >= script.minLines &&
      total(long) >= script.lineShare * total(lengths) &&
      sureLetters < script.readLetters * total(long)
    );
  });
}
