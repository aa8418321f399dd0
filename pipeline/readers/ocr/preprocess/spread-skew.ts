// Straightens the two pages of an open book, which lie on the scanner at different angles.
import { spreadSkew as t } from '../thresholds.ts';
import { cropped, deskewed, type GreyImage } from './grey-image.ts';
import { inkOf } from './ink.ts';
import { slopesOf } from './orientation.ts';

interface Half {
  readonly left: number;
  readonly part: GreyImage;
  readonly degrees: number;
}

/** Null unless the image is a landscape sheet whose halves differ in skew. `resolution` is in dpi. */
export function skewedHalves(image: GreyImage, resolution: number): Half[] | null {
  const { width, height } = image;
  if (width <= height) return null;
  const fold = emptiestColumn(image);
  const halves = (
    [
      [0, fold],
      [fold, width],
    ] as const
  ).map(([left, right]) => {
    const part = cropped(image, [left, 0, right, height], 0);
    return { left, part, ...slopesOf(part, resolution).across };
  });
  const angles = halves.filter(({ sharpness }) => sharpness > 0).map(({ degrees }) => degrees);
  return Math.max(...angles) - Math.min(...angles) < t.difference ? null : halves;
}

/** Deskews each half of an image. `halves` may have been measured on another image of the same size. */
export function deskewedSpread(image: GreyImage, halves: readonly Half[]): GreyImage {
  const { width, height } = image;
  const pixels = new Uint8Array(width * height);
  for (const { left, part, degrees } of halves) {
    const straight = deskewed(cropped(image, [left, 0, left + part.width, height], 0), degrees).pixels;
    for (let y = 0; y < height; y += 1)
      pixels.set(straight.subarray(y * part.width, (y + 1) * part.width), y * width + left);
  }
  return { width, height, pixels };
}

/** The column near the centre that crosses the fewest strokes; of equals, the most central. */
function emptiestColumn(image: GreyImage): number {
  const { width, height, pixels } = inkOf(image);
  let best = { x: width >> 1, edges: Infinity };
  for (let offset = 0; offset < t.offCentre * width; offset += 1) {
    for (const x of [(width >> 1) - offset, (width >> 1) + offset]) {
      let edges = 0;
      for (let y = 1; y < height; y += 1) edges += Number(pixels[y * width + x] !== pixels[(y - 1) * width + x]);
      if (edges < best.edges) best = { x, edges };
    }
  }
  return best.x;
}
