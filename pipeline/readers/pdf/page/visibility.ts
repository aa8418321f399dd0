// Detects hidden words: invisible, off the page, tiny, covered, redacted or in the background colour.
import type { HiddenReason } from '#schemas/pages.ts';
import { isDark, looksSame, white } from '../graphics/colour.ts';
import { type Bounds, intersection } from '../matrix.ts';
import type { PrintedWord } from '../text/printed-text.ts';
import { redaction, sight } from '../thresholds.ts';
import type { PaintedRegion } from './page-state.ts';

export interface Backdrop {
  /** Points. */
  readonly width: number;
  readonly height: number;
  /** In painting order. */
  readonly regions: readonly PaintedRegion[];
  /** The opaque regions. */
  readonly covers: readonly PaintedRegion[];
  /** The opaque regions of a dark colour. */
  readonly blackouts: readonly PaintedRegion[];
  /** The opaque regions that are painted over an image and are none themselves. */
  readonly patches: readonly PaintedRegion[];
  readonly images: readonly PaintedRegion[];
  /** The areas of Redact annotations. */
  readonly marks: readonly Bounds[];
}

export function backdropOf(
  width: number,
  height: number,
  regions: readonly PaintedRegion[],
  marks: readonly Bounds[] = [],
): Backdrop {
  const covers = regions.filter(({ opaque }) => opaque);
  const images = regions.filter(({ image }) => image);
  const firstImage = images[0]?.order ?? Number.POSITIVE_INFINITY;
  const patches = covers.filter(({ image, order }) => !image && order > firstImage);
  return {
    width,
    height,
    regions,
    covers,
    blackouts: covers.filter(({ colour }) => isDark(colour)),
    patches,
    images,
    marks,
  };
}

/** The reason why a word is hidden, or null if it is visible. */
export function hiddenReason(word: PrintedWord, backdrop: Backdrop): HiddenReason | null {
  const { run, bounds } = word;
  if (isUnder(word, backdrop.marks) || isPatchedOnImage(word, backdrop)) return 'redacted';
  const [x, y] = centreOf(bounds);
  if (run.invisible) return 'invisible';
  if (x < 0 || y < 0 || x > backdrop.width || y > backdrop.height) return 'off-page';
  if (!isIn(x, y, run.clip)) return 'invisible';
  if (run.em < sight.tinySize) return 'tiny';
  if (backdrop.covers.some((region) => region.order > run.order && covers(region.bounds, bounds))) return 'covered';
  if (isUnder(word, paintedAfter(run.order, backdrop.blackouts))) return 'covered';
  return run.colour !== null && vanishes(run.colour, run.order, x, y, backdrop.regions) ? 'same-colour' : null;
}

/**
 * The text layer of a scan is hidden too, but is read, because the image shows its words. It does not show those under
 * a box that was painted over it, whether before or after the layer.
 */
function isPatchedOnImage(word: PrintedWord, { patches, images }: Backdrop): boolean {
  if (patches.length === 0) return false;
  const [x, y] = centreOf(word.bounds);
  const image = images.findLast(({ bounds }) => isIn(x, y, bounds));
  if (image === undefined) return false;
  const { invisible, order } = word.run;
  const isLayer = invisible || (image.opaque && order < image.order);
  const over = isLayer
    ? patches
    : patches.filter(({ colour, bounds }) => isDark(colour) || covers(bounds, word.bounds));
  return isUnder(word, paintedAfter(isLayer ? image.order : Math.max(order, image.order), over));
}

function paintedAfter(order: number, regions: readonly PaintedRegion[]): Bounds[] {
  return regions.filter((region) => region.order > order).map(({ bounds }) => bounds);
}

/** Whether the areas together take so much of a word that it was meant to go. */
function isUnder({ bounds, run }: PrintedWord, areas: readonly Bounds[]): boolean {
  if (areas.length === 0) return false;
  const [start, top, end, bottom] = Math.abs(run.along[0]) >= Math.abs(run.along[1]) ? upright : sideways;
  const spans = areas
    .map((area) => intersection(area, bounds))
    .filter((shared) => shared !== null)
    .filter((shared) => shared[bottom] - shared[top] >= redaction.height * (bounds[bottom] - bounds[top]))
    .sort((one, other) => one[start] - other[start]);
  let [length, reached] = [0, bounds[start]];
  for (const span of spans) {
    length += Math.max(0, span[end] - Math.max(reached, span[start]));
    reached = Math.max(reached, span[end]);
  }
  return (
    spans.length > 0 &&
    length >= Math.min(redaction.length * (bounds[end] - bounds[start]), redaction.lengthEms * run.em)
  );
}

/** Where in its bounds a word has its start, top, end and bottom. */
const upright = [0, 1, 2, 3] as const;
const sideways = [1, 0, 3, 2] as const;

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
