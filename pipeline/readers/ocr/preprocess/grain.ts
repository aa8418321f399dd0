// Detects and removes the grain of black dots that a photocopier or a bilevel scan makes of a grey area.
import { grain as t } from '../restore-thresholds.ts';
import { cropped, type GreyImage } from './grey-image.ts';
import { upTo } from './ink.ts';
import { blurred } from './uneven-ink.ts';

/** What a place of a page is. The edge of a marker lies in a square beside its grain. */
export const graininess = { none: 0, beside: 1, grain: 2 } as const;

/**
 * Returns the `graininess` of a place of the page, or null if there is too little grain for a marker. `paper` is the
 * grey of the paper, and `resolution` is in dpi.
 */
export function grainOf(page: GreyImage, paper: number, resolution: number): ((x: number, y: number) => number) | null {
  const side = Math.max(1, Math.round(t.square * resolution));
  const across = Math.ceil(page.width / side);
  const dots = dotsInSquares(upTo(paper >> 1, page), side, across);
  const squareAt = (at: number): GreyImage => {
    const [left, top] = [side * (at % across), side * Math.floor(at / across)];
    return cropped(page, [left, top, left + side, top + side], 0);
  };
  const squares = [...dots.keys()].filter((at) => (dots[at] ?? 0) >= t.dots && isBilevel(squareAt(at), paper));
  const grainy = new Set(squares);
  const inRows = squares.filter((at) => [1, across].some((way) => grainy.has(at - way) && grainy.has(at + way)));
  if (inRows.length === 0) return null;
  const kinds = new Uint8Array(dots.length);
  for (const at of inRows)
    for (const row of [-across, 0, across])
      kinds.fill(graininess.beside, Math.max(0, at + row - 2), Math.max(0, at + row + 3));
  for (const at of squares) if (kinds[at]) kinds[at] = graininess.grain;
  return (x, y) => kinds[Math.floor(y / side) * across + Math.floor(x / side)] ?? graininess.none;
}

/** The noise of an even grey also crosses the threshold often, but it is neither black nor white. */
function isBilevel({ pixels }: GreyImage, paper: number): boolean {
  return pixels.filter((grey) => Math.abs(grey - paper / 2) < t.grey * paper).length <= pixels.length / 2;
}

/** Counts the pixels that differ from all four neighbours before them, which begin a dot or a hole. */
function dotsInSquares({ width, height, pixels }: GreyImage, side: number, across: number): Uint16Array {
  const counts = new Uint16Array(across * Math.ceil(height / side));
  const beginsDot = (at: number): boolean =>
    pixels[at - width - 1] !== pixels[at] && pixels[at - width] !== pixels[at] && pixels[at - width + 1] !== pixels[at];
  for (let start = pixels.indexOf(1, width + 1), end = 0; start !== -1; start = pixels.indexOf(1, end)) {
    for (end = start; pixels[end] === 1;) end += 1;
    const square = Math.floor(start / width / side) * across + Math.floor((start % width) / side);
    counts[square] = (counts[square] ?? 0) + Number(beginsDot(start)) + Number(beginsDot(end));
  }
  return counts;
}

/** The dots merge into a grey, in which the strokes of letters stay darker. `resolution` is in dpi. */
export function withoutGrain(image: GreyImage, resolution: number): GreyImage {
  const radius = Math.max(1, Math.round(t.blur * resolution));
  return blurred(blurred(image, radius), radius);
}
