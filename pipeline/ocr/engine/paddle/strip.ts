// Cuts a line of text, which may slope a little, out of a page.
import { type GreyImage, white } from '../../preprocess/grey-image.ts';
import type { PixelBounds } from '../hocr.ts';

/** In pixels of the page. */
export interface LineRegion {
  readonly left: number;
  readonly right: number;
  /** The y of its centre. */
  readonly middle: number;
  /** Pixels that it falls for each pixel to the right. */
  readonly slope: number;
  readonly height: number;
}

/** The y on the page of the top of a strip's column. */
export function topOfColumn({ left, right, middle, slope, height }: LineRegion, column: number): number {
  return Math.round(middle - height / 2 + slope * (column - (right - left) / 2));
}

/** Each column is moved up or down, so that the line is level. */
export function stripOf(page: GreyImage, region: LineRegion): GreyImage {
  const { left, right, height } = region;
  const width = right - left;
  const pixels = new Uint8Array(width * height);
  for (let x = 0; x < width; x += 1) {
    const start = topOfColumn(region, x) * page.width + left + x;
    for (let y = 0; y < height; y += 1) pixels[y * width + x] = page.pixels[start + y * page.width] ?? white;
  }
  return { width, height, pixels };
}

/** Whether the boxes cover the line, except for its margins. Both together are narrower than its height. */
export function isWithin({ left, right, middle, height }: LineRegion, boxes: readonly PixelBounds[]): boolean {
  const covered = boxes
    .filter(([, top, , bottom]) => top < middle && middle < bottom)
    .reduce((sum, [from, , to]) => sum + Math.max(0, Math.min(right, to) - Math.max(left, from)), 0);
  return covered > 0 && right - left - covered < height;
}
