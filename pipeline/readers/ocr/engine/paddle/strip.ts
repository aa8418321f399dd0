// Cuts a line of text, which may slope a little, out of a page.
import { type GreyImage, white, withGreys } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { quantileOf } from '#pipeline/readers/ocr/preprocess/shaded-areas.ts';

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

/** Of 255: the ground of a banner is darker. */
const bannerGrey = 110;

/** Turns the light letters of a banner into dark ones. Both edges of its strip have the ground. */
export function withDarkLetters(strip: GreyImage): GreyImage {
  const edge = strip.width * Math.ceil(strip.height / 8);
  const ground = Math.max(
    ...[strip.pixels, strip.pixels.subarray(0, edge), strip.pixels.subarray(-edge)].map((part) =>
      quantileOf(part, 0.3),
    ),
  );
  const middle = strip.pixels.subarray(2 * edge, -2 * edge);
  const isBanner = ground < bannerGrey && quantileOf(middle, 0.88) > ground + bannerGrey;
  return isBanner ? withGreys(strip, (grey) => white - grey) : strip;
}
