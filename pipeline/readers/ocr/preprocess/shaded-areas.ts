// Finds the areas of a page that are darker than the paper around them and have a sharp edge, unlike a shadow.
import { markers as t } from '../restore-thresholds.ts';
import { graininess, grainOf } from './grain.ts';
import { type GreyImage, white } from './grey-image.ts';
import { countsOf } from './ink.ts';
import { darkest, lightest } from './morphology.ts';
import { halved } from './resize.ts';
import { blurred } from './uneven-ink.ts';

/** A page at a low resolution. */
export interface Overview {
  readonly image: GreyImage;
  /** What lies behind the strokes of the letters. */
  readonly ground: GreyImage;
  /** The grey of the lightest paper. */
  readonly paper: number;
  /** The `graininess` of each pixel; null if there is none. */
  readonly grain: Uint8Array | null;
  /** Pixels of the page in one of the overview, along each side. */
  readonly step: number;
  /** Dpi. */
  readonly resolution: number;
}

/** In pixels of the overview. */
export interface ShadedArea {
  /** The indices of its pixels. */
  readonly pixels: readonly number[];
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
  /** The grey of the paper around it. */
  readonly paper: number;
}

export function overviewOf(page: GreyImage, resolution: number): Overview {
  let [image, step] = [page, 1];
  while (resolution / step > t.resolution) [image, step] = [halved(image), 2 * step];
  const paper = quantileOf(halved(halved(image)).pixels, t.paperQuantile);
  const overview = { image, ground: closed(image), paper, grain: null, step, resolution: resolution / step };
  const grainAt = grainOf(page, paper, resolution);
  if (grainAt === null) return overview;
  // A closing keeps the lightest pixels, so the white between the dots would hide the grain.
  const smooth = closed(blurred(blurred(image, 1), 1)).pixels;
  const grain = image.pixels.map((_, at) => grainAt(step * (at % image.width), step * Math.floor(at / image.width)));
  const pixels = overview.ground.pixels.map((grey, at) => (grain[at] ? t.grainGround * (smooth[at] ?? grey) : grey));
  return { ...overview, ground: { ...image, pixels }, grain };
}

/** A morphological closing erases the strokes of letters and leaves what is behind them. */
function closed(image: GreyImage): GreyImage {
  return darkest(lightest(image, t.radius), t.radius);
}

export function shadedAreasOf(overview: Overview): ShadedArea[] {
  const { ground, resolution } = overview;
  const shaded = shadedPixels(overview, t.shaded);
  const unvisited = shaded.slice();
  const areas: ShadedArea[] = [];
  for (let at = unvisited.indexOf(1); at !== -1; at = unvisited.indexOf(1, at)) {
    const pixels = flooded(unvisited, ground.width, at);
    const bounds = boundsOf(pixels, ground.width);
    const [short, long] = sidesOf(bounds);
    if (short < t.smallest.short * resolution || long < t.smallest.long * resolution) continue;
    const isGrain = pixels.some((at) => overview.grain?.[at] === graininess.grain);
    const paper = isGrain ? overview.paper : paperAround(pixels, shaded, ground);
    if (paper !== null) areas.push({ pixels, ...bounds, paper });
  }
  return areas;
}

/** 1 where the ground is darker than this share of the lightest paper nearby. */
export function shadedPixels({ ground, paper: lightestPaper, resolution }: Overview, share: number): Uint8Array {
  const { width, height, pixels } = ground;
  const coarse = halved(halved(halved(ground)));
  const nearby = lightest(coarse, Math.ceil((t.paperReach * resolution) / 8)).pixels;
  // The middle of a large block has no paper nearby.
  const least = t.dimmestPaper * lightestPaper;
  const shaded = new Uint8Array(pixels.length);
  for (let y = 0; y < height; y += 1) {
    const row = Math.min(y >> 3, coarse.height - 1) * coarse.width;
    for (let x = 0, at = y * width; x < width; x += 1, at += 1) {
      const paper = Math.max(least, nearby[row + Math.min(x >> 3, coarse.width - 1)] ?? 0);
      if ((pixels[at] ?? white) < share * paper) shaded[at] = 1;
    }
  }
  return shaded;
}

/** The pixels that are connected with `start`. They are cleared in `unvisited`. */
function flooded(unvisited: Uint8Array, width: number, start: number): number[] {
  const found = [start];
  unvisited[start] = 0;
  const visit = (at: number): void => {
    if (unvisited[at] !== 1) return;
    unvisited[at] = 0;
    found.push(at);
  };
  for (const at of found) {
    if (at % width > 0) visit(at - 1);
    if (at % width < width - 1) visit(at + 1);
    visit(at - width);
    visit(at + width);
  }
  return found;
}

function boundsOf(pixels: readonly number[], width: number): Omit<ShadedArea, 'pixels' | 'paper'> {
  let [left, top, right, bottom] = [width, Infinity, 0, 0];
  for (const at of pixels) {
    const [x, y] = [at % width, Math.floor(at / width)];
    [left, top, right, bottom] = [Math.min(left, x), Math.min(top, y), Math.max(right, x + 1), Math.max(bottom, y + 1)];
  }
  return { left, top, right, bottom };
}

/** The median grey just outside an area; null if most of its edge is gradual. */
function paperAround(pixels: readonly number[], shaded: Uint8Array, ground: GreyImage): number | null {
  const outside: number[] = [];
  let sharp = 0;
  for (const way of [1, -1, ground.width, -ground.width])
    for (const at of pixels) {
      if (shaded[at + way] !== 0) continue;
      const [inner, outer] = [ground.pixels[at - t.edge * way], ground.pixels[at + t.edge * way]];
      if (inner === undefined || outer === undefined) continue;
      outside.push(outer);
      if (inner < t.shaded * outer) sharp += 1;
    }
  return sharp > outside.length / 2 ? quantileOf(Uint8Array.from(outside), 0.5) : null;
}

export function quantileOf(greys: Uint8Array, share: number): number {
  const counts = countsOf(greys);
  let grey = 0;
  for (let seen = counts[0] ?? 0; grey < white && seen <= share * greys.length; seen += counts[grey] ?? 0) grey += 1;
  return grey;
}

export function sidesOf({
  left,
  top,
  right,
  bottom,
}: Omit<ShadedArea, 'pixels' | 'paper'>): [short: number, long: number] {
  return [Math.min(right - left, bottom - top), Math.max(right - left, bottom - top)];
}

/** The top left one of the pixels of the page that a pixel of the overview stands for. */
export function firstPixelOf(cell: number, { image, step }: Overview, { width }: GreyImage): number {
  return step * (Math.floor(cell / image.width) * width + (cell % image.width));
}
