// Straightens the curved lines of a photographed page, by aligning each vertical strip with its neighbour.
import type { PixelBounds } from '../engine/hocr.ts';
import { dewarping as t } from '../restore-thresholds.ts';
import type { Blob } from './blobs.ts';
import { type GreyImage, white } from './grey-image.ts';

export interface Warp {
  /** Pixels between the points of the grid. */
  readonly step: number;
  /** By column and row of the grid: how many pixels lower the point lies in the curved image. */
  readonly drops: readonly (readonly number[])[];
}

/** Null if the lines are straight. `resolution` is in dpi. */
export function warpOf({ width, height }: GreyImage, letters: readonly Blob[], resolution: number): Warp | null {
  const step = Math.round(t.strip * resolution);
  const profiles = Array.from({ length: Math.ceil(width / step) + 1 }, () => new Float32Array(height));
  for (const { left, top, right, bottom } of letters) {
    const profile = profiles[Math.round((left + right) / 2 / step)];
    for (let y = top; profile && y < bottom; y += 1) profile[y] = (profile[y] ?? 0) + right - left;
  }
  const middle = profiles.length >> 1;
  const drops = profiles.map(() => new Array<number>(Math.ceil(height / step) + 1).fill(0));
  for (const way of [1, -1])
    for (let column = middle + way; column >= 0 && column < profiles.length; column += way)
      drops[column] = (drops[column - way] ?? []).map(
        (drop, row) => drop + shiftOf(profiles[column - way], profiles[column], Math.round(row * step + drop), step),
      );
  // A curve slopes the same way on both sides of a letter. Columns with different baselines make a single step.
  const sloping = letters.filter(({ left, top }) => {
    const at = (side: number): number => drops[Math.round(left / step) + side]?.[Math.round(top / step)] ?? Number.NaN;
    const [before, after] = [at(0) - at(-1), at(1) - at(0)];
    return before * after > 0 && Math.min(Math.abs(before), Math.abs(after)) >= t.slope * step;
  });
  return sloping.length > t.slopingShare * letters.length ? { step, drops } : null;
}

/** By how many rows the lines around `row` lie lower in `next`; 0 where either strip has too few letters. */
function shiftOf(known: Float32Array | undefined, next: Float32Array | undefined, row: number, step: number): number {
  if (!known || !next) return 0;
  const [reach, max] = [Math.round(t.window * step), Math.round(t.steepest * step)];
  const match = (shift: number): number => {
    let sum = 0;
    for (let y = Math.max(0, row - reach); y < Math.min(known.length, row + reach); y += 1)
      sum += (1 - Math.abs(y - row) / reach) * (known[y] ?? 0) * (next[y + shift] ?? 0);
    return sum;
  };
  let [best, score] = [0, Math.max(match(0), t.minMatch * step ** 3)];
  for (let shift = -max; shift <= max; shift += 1) {
    const found = match(shift);
    if (found > score) [best, score] = [shift, found];
  }
  return best;
}

function dropAt({ step, drops }: Warp, x: number, y: number): number {
  const [column, row] = [Math.floor(x / step), Math.floor(Math.max(0, y) / step)];
  const between = (one = 0, other = one, share = 0): number => one + share * (other - one);
  const down = (line: readonly number[] = []): number => between(line[row], line[row + 1], y / step - row);
  return between(down(drops[column]), down(drops[column + 1]), x / step - column);
}

export function dewarped({ width, height, pixels }: GreyImage, warp: Warp): GreyImage {
  const result = new Uint8Array(pixels.length).fill(white);
  for (let y = 0; y < height; y += 1)
    for (let left = 0; left < width; left += warp.step) {
      const first = y + dropAt(warp, left, y);
      const slope = (y + dropAt(warp, left + warp.step, y) - first) / warp.step;
      for (let x = left; x < Math.min(width, left + warp.step); x += 1) {
        const from = first + slope * (x - left);
        if (from < 0 || from >= height - 1) continue;
        const at = (from | 0) * width + x;
        const above = pixels[at] ?? white;
        result[y * width + x] = above + (from % 1) * ((pixels[at + width] ?? white) - above) + 0.5;
      }
    }
  return { width, height, pixels: result };
}

/** Given bounds in the straightened image, those that enclose the same ink in the curved one. */
export function curvedBounds([left, top, right, bottom]: PixelBounds, warp: Warp): PixelBounds {
  const edge = (y: number): number[] => [left, (left + right) / 2, right].map((x) => y + dropAt(warp, x, y));
  return [left, Math.floor(Math.min(...edge(top))), right, Math.ceil(Math.max(...edge(bottom)))];
}
