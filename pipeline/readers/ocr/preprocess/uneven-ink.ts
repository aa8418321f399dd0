// Evens out the letters of a worn ribbon, and removes what is too faint to be on this side of the sheet.
import { unevenInk as t } from '../restore-thresholds.ts';
import type { Blob } from './blobs.ts';
import { type GreyImage, white } from './grey-image.ts';
import { darkest } from './morphology.ts';

/** How dark the letters are, and how far the darkest tenth is from the lightest. Clean print has no spread. */
export function inkGreysOf(image: GreyImage, letters: readonly Blob[]): { median: number; spread: number } {
  const greys = letters.map((letter) => darkestIn(image, letter)).sort((one, other) => one - other);
  const at = (share: number): number => greys[Math.floor(share * greys.length)] ?? 0;
  return { median: at(0.5), spread: at(0.9) - at(0.1) };
}

function darkestIn({ width, pixels }: GreyImage, { left, top, right, bottom }: Blob): number {
  let min = white;
  for (let y = top; y < bottom; y += 1)
    for (let x = left; x < right; x += 1) min = Math.min(min, pixels[y * width + x] ?? white);
  return min;
}

/** Stretches the contrast so that each letter is black. `usualInk` is the median grey of the letters. */
export function withEvenInk(image: GreyImage, usualInk: number, resolution: number): GreyImage {
  const reach = Math.round(t.reach * resolution);
  const nearest = darkest(image, reach);
  const inks = blurred(nearest, reach).pixels;
  const showThrough = usualInk + t.showThrough * (white - usualInk);
  const pixels = new Uint8Array(image.pixels.length).fill(white);
  for (let at = 0; at < pixels.length; at += 1) {
    const grey = image.pixels[at] ?? white;
    if (grey >= t.paper || (nearest.pixels[at] ?? white) > showThrough) continue;
    const ink = Math.min(inks[at] ?? 0, t.faintest);
    pixels[at] = Math.max(0, (white * (grey - ink)) / (t.paper - ink));
  }
  return { ...image, pixels };
}

/** The mean of the square around each pixel. Rows wrap around. */
export function blurred(image: GreyImage, radius: number): GreyImage {
  return { ...image, pixels: meansAlong(meansAlong(image.pixels, 1, radius), image.width, radius) };
}

function meansAlong(pixels: Uint8Array, stride: number, radius: number): Uint8Array {
  const result = pixels.slice();
  const sums = new Int32Array(stride);
  const count = 2 * radius + 1;
  for (let at = 0, lane = 0; at < pixels.length; at += 1, lane = lane + 1 === stride ? 0 : lane + 1) {
    const leaving = at - count * stride;
    const sum = (sums[lane] ?? 0) + (pixels[at] ?? white) - (leaving < 0 ? 0 : (pixels[leaving] ?? white));
    sums[lane] = sum;
    if (leaving + stride >= 0) result[at - radius * stride] = sum / count + 0.5;
  }
  return result;
}
