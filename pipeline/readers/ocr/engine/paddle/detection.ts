// Finds lines of text. The detection model (DBNet, Liao et al. 2020) marks the middle of each, about half its height.
import { blobsOf } from '#pipeline/readers/ocr/preprocess/blobs.ts';
import { cropped, type GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { inkOf } from '#pipeline/readers/ocr/preprocess/ink.ts';
import { scaled } from '#pipeline/readers/ocr/preprocess/resize.ts';
import type { Network, Normalisation } from './network.ts';
import type { LineRegion } from './strip.ts';

/** These and the next three are from the model's `inference.yml`. */
const channels: Normalisation = [
  { mean: 0.485, deviation: 0.229 },
  { mean: 0.456, deviation: 0.224 },
  { mean: 0.406, deviation: 0.225 },
];
const minPixelProbability = 0.2;
const minLineProbability = 0.45;
const unclipRatio = 1.4;

/** The model takes only images whose sides are multiples of this. */
const stride = 32;
/** The page is shrunk until a typical letter is so many pixels high, since the time grows with the area. */
const letterPixels = 6.5;
/** Bounds for that, in dpi. */
const resolutions = { min: 55, max: 150 } as const;
/** Bounds the memory, which is about 300 bytes a pixel. */
const maxPixels = 1_500_000;
/** A thinner mark is a speck or a rule. */
const minThickness = 2;
/** Of a line's height: the slope of a shorter one would come from the shapes of its letters. */
const minSlopedWidth = 8;

/** From top to bottom, in pixels of `image`. */
export async function detectLines(image: GreyImage, resolution: number, network: Network): Promise<LineRegion[]> {
  const small = scaled(image, detectionScale(image, resolution));
  const padded = (length: number): number => Math.ceil(length / stride) * stride;
  if (small.pixels.length === 0) return [];
  const input = cropped(small, [0, 0, padded(small.width), padded(small.height)], 0);
  const [scaleX, scaleY] = [image.width / small.width, image.height / small.height];
  return componentsOf(await network.run(input, channels), input.width)
    .flatMap((pixels) => regionOf(pixels, input.width) ?? [])
    .map(({ left, right, middle, slope, height }) => ({
      left: Math.max(0, Math.floor(left * scaleX)),
      right: Math.min(image.width, Math.ceil(right * scaleX)),
      middle: middle * scaleY,
      slope,
      height: Math.round(height * scaleY),
    }))
    .filter(({ left, right }) => left < right)
    .sort((one, other) => one.middle - other.middle);
}

function detectionScale(image: GreyImage, resolution: number): number {
  const heights = blobsOf(inkOf(image))
    .map(({ top, bottom }) => bottom - top)
    // From the lowercase letters of 6 points to capitals of 24.
    .filter((height) => height > resolution / 25 && height < resolution / 4)
    .sort((one, other) => one - other);
  const letter = heights[heights.length >> 1] ?? Number.POSITIVE_INFINITY;
  const wanted = Math.max(resolutions.min / resolution, Math.min(resolutions.max / resolution, letterPixels / letter));
  return Math.min(1, wanted, Math.sqrt(maxPixels / image.pixels.length));
}

/** The indices of the pixels of each connected mark that is likely enough to be text. */
function componentsOf(probabilities: Float32Array, width: number): number[][] {
  const open = new Uint8Array(probabilities.length);
  for (let at = 0; at < open.length; at += 1) if ((probabilities[at] ?? 0) > minPixelProbability) open[at] = 1;
  const components: number[][] = [];
  for (let start = open.indexOf(1); start !== -1; start = open.indexOf(1, start)) {
    const pixels = [start];
    open[start] = 0;
    for (const at of pixels)
      for (const next of [at - width, at + width, at % width > 0 ? at - 1 : -1, (at + 1) % width > 0 ? at + 1 : -1])
        if (open[next] === 1) {
          open[next] = 0;
          pixels.push(next);
        }
    if (meanOf(pixels, (at) => probabilities[at] ?? 0) >= minLineProbability) components.push(pixels);
  }
  return components;
}

/** Fits a straight band to a mark, and widens it to the whole line. */
function regionOf(pixels: readonly number[], rowLength: number): LineRegion | null {
  const [xOf, yOf] = [(at: number): number => at % rowLength, (at: number): number => Math.floor(at / rowLength)];
  const left = pixels.reduce((min, at) => Math.min(min, xOf(at)), rowLength);
  const right = pixels.reduce((max, at) => Math.max(max, xOf(at)), 0) + 1;
  const [x, y, width] = [meanOf(pixels, xOf), meanOf(pixels, yOf), right - left];
  const thickness = pixels.length / width;
  if (thickness < minThickness) return null;
  const margin = (unclipRatio * width * thickness) / (2 * (width + thickness));
  const height = thickness + 2 * margin;
  const covariance = meanOf(pixels, (at) => (xOf(at) - x) * (yOf(at) - y));
  const slope = width < minSlopedWidth * height ? 0 : covariance / meanOf(pixels, (at) => (xOf(at) - x) ** 2);
  const middle = y + 0.5 + slope * ((left + right) / 2 - x);
  return { left: left - margin, right: right + margin, middle, slope, height };
}

function meanOf(pixels: readonly number[], value: (at: number) => number): number {
  return pixels.reduce((sum, at) => sum + value(at), 0) / pixels.length;
}
