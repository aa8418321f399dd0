// Redraws the heavy full stops, commas, colons and hyphens of a typewriter at the size of printed ones.
//
//    Mr● J● Holm      Tesseract reads each as a letter: `Mre Jo Holm`
import { type Blob, blobsOf } from '../preprocess/blobs.ts';
import { type GreyImage, white } from '../preprocess/grey-image.ts';
import { inkOf } from '../preprocess/ink.ts';
import { baselineAt, type TextLine } from './text-lines.ts';
import { punctuation as t } from './thresholds.ts';

/** The row of a line's baseline, and the height of its lowercase letters in pixels. */
interface Level {
  readonly baseline: number;
  readonly xHeight: number;
}

/** Given the image of one level line. */
export function withLightPunctuation(image: GreyImage, level: Level): GreyImage {
  const blobs = blobsOf(inkOf(image));
  const result = { ...image, pixels: image.pixels.slice() };
  for (const mark of blobs.filter((blob) => isHeavyStop(blob, level) || isHeavyComma(blob, level))) {
    const [upper, ...others] = neighboursOf(mark, blobs, level);
    if (others.length > 0 || (upper && !isUpperDot(upper, mark, level))) continue;
    for (const blob of upper ? [mark, upper] : [mark]) erase(result, blob);
    const radius = (t.drawn * level.xHeight) / 2;
    const [x, y] = [mark.left + radius, Math.min(mark.bottom, level.baseline) - radius];
    drawDot(result, x, y, radius);
    if (upper) drawDot(result, x, level.baseline - level.xHeight + radius, radius);
    if (isHeavyStop(mark, level)) continue;
    for (const [across, down] of t.tail) drawDot(result, x + across * radius, y + down * radius, radius / 2);
  }
  for (const hyphen of blobs.filter((blob) => isHeavyHyphen(blob, blobs, level))) {
    erase(result, hyphen);
    const radius = (t.hyphen.drawn * level.xHeight) / 2;
    const y = level.baseline - level.xHeight / 2;
    for (let x = hyphen.left + 2 * radius; x < hyphen.right - 2 * radius; x += 1) drawDot(result, x, y, radius);
  }
  return result;
}

/** Counts the full stops that are so large that they were chained as letters. */
export function heavyStopsIn(lines: readonly TextLine[]): number {
  const isHeavy = (blob: Blob, line: TextLine): boolean =>
    blob.right - blob.left >= t.heavy * line.size &&
    blob.bottom - blob.top <= t.surelyNoLetter * line.size &&
    blob.ink >= t.solid * (blob.right - blob.left) * (blob.bottom - blob.top) &&
    isHeavyStop(blob, { baseline: baselineAt(line, blob.left), xHeight: line.size });
  return lines.reduce((sum, line) => sum + line.letters.filter((blob) => isHeavy(blob, line)).length, 0);
}

function isDot({ left, top, right, bottom, ink }: Blob, xHeight: number): boolean {
  const [short, long] = [Math.min(right - left, bottom - top), Math.max(right - left, bottom - top)];
  return (
    short >= t.size.min * xHeight &&
    long <= t.size.max * xHeight &&
    long <= t.roundness * short &&
    ink >= t.fullness * short * long
  );
}

export function isHeavyStop(blob: Blob, { baseline, xHeight }: Level): boolean {
  return (
    isDot(blob, xHeight) &&
    blob.bottom >= baseline - t.footing.above * xHeight &&
    blob.bottom <= baseline + t.footing.below * xHeight &&
    blob.top >= baseline - t.rise * xHeight
  );
}

/** A comma begins where a full stop does, and reaches below the baseline. */
function isHeavyComma({ left, top, right, bottom }: Blob, { baseline, xHeight }: Level): boolean {
  return (
    right - left >= t.heavy * xHeight &&
    right - left <= t.size.max * xHeight &&
    top >= baseline - t.surelyNoLetter * xHeight &&
    top < baseline - t.footing.above * xHeight &&
    bottom > baseline + t.footing.below * xHeight
  );
}

/** A solid bar within the height of the lowercase letters. The bar of a broken letter has ink above or below it. */
function isHeavyHyphen(blob: Blob, blobs: readonly Blob[], { baseline, xHeight }: Level): boolean {
  const [wide, high] = [blob.right - blob.left, blob.bottom - blob.top];
  const middle = (blob.left + blob.right) / 2;
  return (
    high >= t.hyphen.height.min * xHeight &&
    high <= t.hyphen.height.max * xHeight &&
    wide > t.roundness * high &&
    wide >= t.hyphen.width * xHeight &&
    blob.ink >= t.solid * wide * high &&
    blob.top >= baseline - xHeight &&
    blob.bottom <= baseline &&
    !blobs.some((other) => other !== blob && other.left < middle && other.right > middle)
  );
}

/** The ink above a mark or close after it. A piece of a broken letter has some, and so have `:` and `?`. */
function neighboursOf(mark: Blob, blobs: readonly Blob[], { xHeight }: Level): Blob[] {
  return blobs.filter(
    (other) =>
      other !== mark &&
      other.ink >= t.speck * mark.ink &&
      other.right > mark.left &&
      other.left < mark.right + t.room * xHeight &&
      other.top < mark.bottom &&
      other.bottom > mark.top - xHeight,
  );
}

function isUpperDot(upper: Blob, mark: Blob, { xHeight }: Level): boolean {
  return isDot(upper, xHeight) && upper.bottom <= mark.top && Math.abs(upper.left - mark.left) <= t.room * xHeight;
}

function erase({ width, pixels }: GreyImage, { left, top, right, bottom }: Blob): void {
  for (let y = top - t.halo; y < bottom + t.halo; y += 1)
    pixels.fill(white, y * width + left - t.halo, y * width + right + t.halo);
}

function drawDot({ width, pixels }: GreyImage, middleX: number, middleY: number, radius: number): void {
  for (let y = Math.floor(middleY - radius); y <= middleY + radius; y += 1)
    for (let x = Math.floor(middleX - radius); x <= middleX + radius; x += 1) {
      const outside = Math.sqrt((x + 0.5 - middleX) ** 2 + (y + 0.5 - middleY) ** 2) - radius + 0.5;
      pixels[y * width + x] = Math.min(pixels[y * width + x] ?? white, white * Math.max(0, Math.min(1, outside)));
    }
}
