// Detects hidden words: invisible, off the page, tiny, covered or in the background colour.
import type { HiddenReason } from '../../../schemas/pages.ts';
import { looksSame, white } from '../graphics/colour.ts';
import type { Bounds } from '../matrix.ts';
import type { PrintedWord } from '../text/printed-text.ts';
import { sight } from '../thresholds.ts';
import type { PaintedRegion } from './page-state.ts';

export interface Backdrop {
  /** Points. */
  readonly width: number;
  readonly height: number;
  /** In painting order. */
  readonly regions: readonly PaintedRegion[];
  /** The opaque regions. */
  readonly covers: readonly PaintedRegion[];
}

export function backdropOf(width: number, height: number, regions: readonly PaintedRegion[]): Backdrop {
  return { width, height, regions, covers: regions.filter(({ opaque }) => opaque) };
}

/** The reason why a word is hidden, or null if it is visible. */
export function hiddenReason({ run, bounds }: PrintedWord, backdrop: Backdrop): HiddenReason | null {
  const [x, y] = centreOf(bounds);
  if (run.invisible) return 'invisible';
  if (x < 0 || y < 0 || x > backdrop.width || y > backdrop.height) return 'off-page';
  if (!isIn(x, y, run.clip)) return 'invisible';
  if (run.em < sight.tinySize) return 'tiny';
  if (backdrop.covers.some((region) => region.order > run.order && covers(region.bounds, bounds))) return 'covered';
  return run.colour !== null && vanishes(run.colour, run.order, x, y, backdrop.regions) ? 'same-colour' : null;
}

function centreOf([left, top, right, bottom]: Bounds): readonly [number, number] {
  return [(left + right) / 2, (top + bottom) / 2];
}

function isIn(x: number, y: number, [left, top, right, bottom]: Bounds): boolean {
  return x >= left && x <= right && y >= top && y <= bottom;
}

function covers(cover: Bounds, [left, top, right, bottom]: Bounds): boolean {
  const width = Math.min(cover[2], right) - Math.max(cover[0], left);
  const height = Math.min(cover[3], bottom) - Math.max(cover[1], top);
  if (width <= 0 || height <= 0) return false;
  return width * height >= sight.covered * (right - left) * (bottom - top);
}

/** Whether this text colour matches the background painted before it. */
function vanishes(colour: string, order: number, x: number, y: number, regions: readonly PaintedRegion[]): boolean {
  const backdrop = regions.findLast((region) => region.order < order && isIn(x, y, region.bounds));
  const below = backdrop === undefined ? white : backdrop.colour;
  return below !== null && looksSame(colour, below);
}
