// Binarises a greyscale image into ink and background.
import { type GreyImage, white, wordsOf } from './grey-image.ts';

/** One byte a pixel, rows from top to bottom: 1 is ink. */
export interface Ink {
  readonly width: number;
  readonly height: number;
  readonly pixels: Uint8Array;
}

/** One row alone, so that a search for ink ends with it. */
export function rowOf({ width, pixels }: Ink, y: number): Uint8Array {
  return pixels.subarray(y * width, (y + 1) * width);
}

/** Separates dark from light where the two groups differ most (Otsu 1979). */
export function inkOf(image: GreyImage): Ink {
  return upTo(thresholdOf(image), image);
}

/** The lightest grey of the ink. */
export function thresholdOf({ pixels }: GreyImage): number {
  return otsu(countsOf(pixels), pixels.length);
}

/** A copy without the horizontal runs of more than `longest` pixels. */
export function withoutRules(ink: Ink, longest: number): Ink {
  const pixels = ink.pixels.slice();
  for (let start = pixels.indexOf(1), end = 0; start !== -1; start = pixels.indexOf(1, end)) {
    for (end = start; pixels[end] === 1;) end += 1;
    if (end - start > longest) pixels.fill(0, start, end);
  }
  return { ...ink, pixels };
}

/** Of four pixels in one word: the lower bits of each, and a bit that stands for 1 in each. */
const four = { lower: 0x7f7f7f7f, ones: 0x01010101 } as const;

/** Marks pixels up to `threshold` as ink, four at a time. */
export function upTo(threshold: number, { width, height, pixels }: GreyImage): Ink {
  const result = new Uint8Array(pixels.length);
  const [from, to] = [wordsOf(pixels), wordsOf(result)];
  const whole = pixels.length & ~3;
  // A grey that is lighter carries into the highest bit of its byte once this is added to its lower bits.
  const carry = ((threshold < 128 ? 127 : white) - threshold) * four.ones;
  if (threshold < 128)
    for (let at = 0; at < whole; at += 4) {
      const greys = from.getInt32(at, true);
      to.setInt32(at, (~(((greys & four.lower) + carry) | greys) >>> 7) & four.ones, true);
    }
  else
    for (let at = 0; at < whole; at += 4) {
      const greys = from.getInt32(at, true);
      to.setInt32(at, (~(((greys & four.lower) + carry) & greys) >>> 7) & four.ones, true);
    }
  for (let at = whole; at < pixels.length; at += 1) result[at] = (pixels[at] ?? white) <= threshold ? 1 : 0;
  return { width, height, pixels: result };
}

/**
 * How often each grey is there. Four counts in turn: most neighbours are alike, and one count would wait for itself.
 */
export function countsOf(pixels: Uint8Array): Uint32Array {
  const counts = new Uint32Array(4 * 256);
  const words = wordsOf(pixels);
  const whole = pixels.length & ~3;
  for (let at = 0; at < whole; at += 4) {
    const greys = words.getInt32(at, true);
    count(counts, greys & 255);
    count(counts, 256 + ((greys >> 8) & 255));
    count(counts, 512 + ((greys >> 16) & 255));
    count(counts, 768 + (greys >>> 24));
  }
  for (let at = whole; at < pixels.length; at += 1) count(counts, pixels[at] ?? white);
  for (let at = 256; at < counts.length; at += 1) counts[at & 255] = (counts[at & 255] ?? 0) + (counts[at] ?? 0);
  return counts.subarray(0, 256);
}

function count(counts: Uint32Array, at: number): void {
  counts[at] = (counts[at] ?? 0) + 1;
}

function otsu(counts: Uint32Array, all: number): number {
  const total = counts.reduce((sum, count, grey) => sum + count * grey, 0);
  let [best, threshold, dark, darkSum] = [-1, 127, 0, 0];
  for (let grey = 0; grey < white; grey += 1) {
    dark += counts[grey] ?? 0;
    darkSum += (counts[grey] ?? 0) * grey;
    if (dark === 0 || dark === all) continue;
    const apart = darkSum / dark - (total - darkSum) / (all - dark);
    const between = dark * (all - dark) * apart * apart;
    if (between > best) [best, threshold] = [between, grey];
  }
  return threshold;
}
