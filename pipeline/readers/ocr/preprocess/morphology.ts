// Greyscale dilation and erosion, four pixels at a time.
import { type GreyImage, wordsOf } from './grey-image.ts';

/** The maximum of the square around each pixel. Rows wrap around, and the image's top and bottom are not filtered. */
export function lightest(image: GreyImage, radius: number): GreyImage {
  return filtered(image, radius, 0);
}

/** The minimum, likewise. */
export function darkest(image: GreyImage, radius: number): GreyImage {
  return filtered(image, radius, ~0);
}

/** The maximum of the pixels after an XOR with `flip`, flipped back. */
function filtered(image: GreyImage, radius: number, flip: number): GreyImage {
  const across = filteredAlong(image.pixels, 1, radius, flip);
  return { ...image, pixels: filteredAlong(across, image.width, radius * image.width, flip) };
}

function filteredAlong(pixels: Uint8Array, stride: number, reach: number, flip: number): Uint8Array {
  const result = pixels.slice();
  const from = wordsOf(pixels);
  const to = wordsOf(result);
  const last = pixels.length - reach - 4;
  if (last < reach) return result;
  for (let next = reach; next < last + 4; next += 4) {
    // The last word may overlap the one before it.
    const at = Math.min(next, last);
    let best = from.getInt32(at - reach, true) ^ flip;
    for (let other = at - reach + stride; other <= at + reach; other += stride)
      best = maxBytes(best, from.getInt32(other, true) ^ flip);
    to.setInt32(at, best ^ flip, true);
  }
  return result;
}

/** The larger of each of the four bytes of two words. */
function maxBytes(a: number, b: number): number {
  // The mean of a and 255 - b reaches the highest bit of its byte where a > b.
  const mean = ((a & ~b) + (((a ^ ~b) >>> 1) & 0x7f7f7f7f)) | 0;
  const whereLarger = Math.imul((mean >>> 7) & 0x01010101, 0xff);
  return b ^ ((a ^ b) & whereLarger);
}
