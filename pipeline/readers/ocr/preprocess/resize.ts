// Scales greyscale images.
import { type GreyImage, white } from './grey-image.ts';

/**
 * The image in another size. Smaller: each pixel is the mean of those it stands for; larger: between the nearest four.
 */
export function scaled(image: GreyImage, factor: number): GreyImage {
  if (factor === 1) return image;
  const [width, height] = [Math.round(image.width * factor), Math.round(image.height * factor)];
  return factor < 1 ? shrunk(image, width, height) : grown(image, width, height);
}

/** Each pixel is the mean of two by two; an odd column or row at the end is left out. */
export function halved({ width, height, pixels }: GreyImage): GreyImage {
  const [newWidth, newHeight] = [width >> 1, height >> 1];
  const result = new Uint8Array(newWidth * newHeight);
  for (let y = 0, at = 0; y < newHeight; y += 1)
    for (let above = 2 * y * width, end = above + 2 * newWidth; above < end; above += 2, at += 1) {
      const below = above + width;
      const sum =
        (pixels[above] ?? white) +
        (pixels[above + 1] ?? white) +
        (pixels[below] ?? white) +
        (pixels[below + 1] ?? white);
      result[at] = (sum + 2) >> 2;
    }
  return { width: newWidth, height: newHeight, pixels: result };
}

/** Rows are summed first and columns of that sum afterwards: pixels are read in the order in which they lie. */
function shrunk({ width, height, pixels }: GreyImage, newWidth: number, newHeight: number): GreyImage {
  const result = new Uint8Array(newWidth * newHeight);
  const lefts = Int32Array.from({ length: newWidth }, (_, x) => Math.floor((x * width) / newWidth));
  const rights = Int32Array.from({ length: newWidth }, (_, x) => Math.ceil(((x + 1) * width) / newWidth));
  const sums = new Float64Array(width);
  for (let y = 0, at = 0; y < newHeight; y += 1) {
    const top = Math.floor((y * height) / newHeight);
    const bottom = Math.ceil(((y + 1) * height) / newHeight);
    sumRows(pixels, top * width, bottom * width, sums);
    for (let x = 0; x < newWidth; x += 1, at += 1) {
      const left = lefts[x] ?? 0;
      const right = rights[x] ?? 0;
      let sum = 0;
      for (let from = left; from < right; from += 1) sum += sums[from] ?? white;
      result[at] = sum / ((right - left) * (bottom - top)) + 0.5;
    }
  }
  return { width: newWidth, height: newHeight, pixels: result };
}

/** Whole rows of pixels, from one place to another, into the sum of each column. */
function sumRows(pixels: Uint8Array, start: number, end: number, sums: Float64Array): void {
  sums.fill(0);
  for (let row = start; row < end; row += sums.length)
    for (let x = 0; x < sums.length; x += 1) sums[x] = (sums[x] ?? 0) + (pixels[row + x] ?? white);
}

/** Each row of the old image is stretched once, though up to three rows of the new one lie around it. */
export function grown({ width, height, pixels }: GreyImage, newWidth: number, newHeight: number): GreyImage {
  const result = new Uint8Array(newWidth * newHeight);
  const stretch = stretching(width, newWidth);
  let [above, below] = [new Float64Array(newWidth), new Float64Array(newWidth)];
  let held = Number.NaN;
  for (let y = 0, at = 0; y < newHeight; y += 1) {
    const fromY = sourceOf(y, height, newHeight);
    const top = Math.min(height - 2, Math.floor(fromY)) || 0;
    const down = fromY - top;
    if (top === held + 1) [above, below] = [below, above];
    else if (top !== held) stretched(pixels, top * width, stretch, above);
    if (top !== held) stretched(pixels, (top + 1) * width, stretch, below);
    held = top;
    for (let x = 0; x < newWidth; x += 1, at += 1)
      result[at] = (above[x] ?? white) * (1 - down) + (below[x] ?? white) * down + 0.5;
  }
  return { width: newWidth, height: newHeight, pixels: result };
}

/**
 * The same for every row: for each pixel of the new one, the pixel at its left in the old one, and how far it is away.
 */
interface Stretching {
  readonly lefts: Int32Array;
  readonly shares: Float64Array;
}

function stretching(width: number, newWidth: number): Stretching {
  const across = Float64Array.from({ length: newWidth }, (_, x) => sourceOf(x, width, newWidth));
  const lefts = Int32Array.from(across, (fromX) => Math.min(width - 2, Math.trunc(fromX)) || 0);
  return { lefts, shares: across.map((fromX, x) => fromX - (lefts[x] ?? 0)) };
}

/** The row of pixels that begins at `start`, between its neighbours, into `row`. */
function stretched(pixels: Uint8Array, start: number, { lefts, shares }: Stretching, row: Float64Array): void {
  for (let x = 0; x < row.length; x += 1) {
    const from = start + (lefts[x] ?? 0);
    const right = shares[x] ?? 0;
    row[x] = (pixels[from] ?? white) * (1 - right) + (pixels[from + 1] ?? white) * right;
  }
}

/** Where the middle of a pixel of the new image lies among those of the old one. */
function sourceOf(place: number, length: number, newLength: number): number {
  return Math.min(length - 1, Math.max(0, ((place + 0.5) * length) / newLength - 0.5));
}
