// Changes the pixels under markers: brings out the text under a light one, and removes the text under a black one.
import { markers as t } from '../restore-thresholds.ts';
import { blobsOf } from './blobs.ts';
import { graininess, withoutGrain } from './grain.ts';
import { cropped, type GreyImage, white, withGreys } from './grey-image.ts';
import { darkest, lightest } from './morphology.ts';
import { firstPixelOf, type Overview, quantileOf, type ShadedArea, sidesOf } from './shaded-areas.ts';

export interface Unmarked {
  readonly image: GreyImage;
  /** Black where text was read through a marker that may be a redaction; null if there is no such place. */
  readonly doubtful: GreyImage | null;
  /** The page with its markers, except that the text under black ones is removed. */
  readonly redacted: GreyImage;
  /** For each dark area, where text under it can still be read, as a grey of `legibleIn`. White elsewhere. */
  readonly dark: GreyImage | null;
}

/** What is legible in one of these images is also legible in the later ones. */
export const legibleIn = { image: 0, redacted: 1, scan: 2 } as const;

/** Black where a word that was read from that image may be meant to be hidden. */
export function markedIn(dark: GreyImage, image: keyof typeof legibleIn): GreyImage {
  return withGreys(dark, (grey) => (grey <= legibleIn[image] ? 0 : white));
}

export interface Marker extends ShadedArea {
  /** Its usual grey. */
  readonly grey: number;
  readonly grainy: boolean;
  /** Whether it looks like an even stroke with darker letters in it. */
  readonly hasText: boolean;
}

export function treated(markers: readonly Marker[], page: GreyImage, overview: Overview): Unmarked {
  const treatment: Treatment = {
    overview,
    page,
    smooth: markers.some(({ grainy }) => grainy) ? withoutGrain(page, overview.resolution * overview.step) : page,
    widened: darkest(overview.ground, t.radius),
    result: page.pixels.slice(),
    redacted: page.pixels.slice(),
    dark: new Uint8Array(page.pixels.length).fill(white),
    doubtful: new Uint8Array(page.pixels.length).fill(white),
  };
  for (const marker of markers) treat(marker, treatment);
  return {
    image: { ...page, pixels: treatment.result },
    redacted: { ...page, pixels: treatment.redacted },
    dark: { ...page, pixels: treatment.dark },
    doubtful: treatment.doubtful.includes(0) ? { ...page, pixels: treatment.doubtful } : null,
  };
}

interface Treatment {
  readonly overview: Overview;
  readonly page: GreyImage;
  /** The page without grain. */
  readonly smooth: GreyImage;
  /** The ground, with each area widened over its own edge. */
  readonly widened: GreyImage;
  readonly result: Uint8Array;
  readonly redacted: Uint8Array;
  readonly dark: Uint8Array;
  readonly doubtful: Uint8Array;
}

function treat(marker: Marker, treatment: Treatment): void {
  const { overview, page, result, redacted, doubtful, dark } = treatment;
  const { paper, grey, grainy } = marker;
  const cells = withEdge(marker, overview.image);
  const isBanner = !grainy && hasLightLetters(marker, cells, treatment);
  const hasText = !isBanner && marker.hasText && grey >= t.black * paper;
  const isErased = !isBanner && isBlackBar(marker, overview.resolution);
  const black = t.denseLetters * t.black * paper;
  const lift = lifting(marker, treatment);
  for (const cell of cells) {
    const own = overview.ground.pixels[cell] ?? white;
    // The lines above and below a grainy stroke are a part of its area.
    const isBeside = grainy && overview.grain?.[cell] !== graininess.grain && own > (grey + paper) / 2;
    const ground = grainy ? Math.max(grey, own) : (treatment.widened.pixels[cell] ?? white);
    const isLegible = hasText && ground >= black;
    const isDark = !isBeside && !isBanner && (grainy ? grey : Math.min(grey, own)) < t.dark * paper;
    // The dots of grain hide letters from every engine.
    const isChanged = grainy || isBanner || grey < t.black * paper || own < black;
    const legibility = isLegible ? legibleIn.image : isChanged ? legibleIn.scan : legibleIn.redacted;
    eachPixel(cell, overview, page, (at) => {
      if (isBeside) result[at] = lift(at, paper);
      else if (isErased) result[at] = paper;
      else if (isLegible) {
        result[at] = lift(at, ground);
        if (isDark) doubtful[at] = 0;
      } else if (own < t.dark * paper && (page.pixels[at] ?? white) < (own + paper) / 2)
        // Nothing darker than the area stays visible in it.
        result[at] = 0;
      if (isChanged) redacted[at] = result[at] ?? 0;
      if (isDark) dark[at] = Math.min(dark[at] ?? white, legibility);
    });
  }
}

/** Light text on a dark banner leaves holes of the size of letters. */
function hasLightLetters(marker: Marker, cells: ReadonlySet<number>, { page, overview }: Treatment): boolean {
  const { step, resolution } = overview;
  const [left, top] = [(marker.left - 2) * step, (marker.top - 2) * step];
  const [width, height] = [(marker.right + 2) * step - left, (marker.bottom + 2) * step - top];
  const light = new Uint8Array(width * height).fill(1);
  for (const cell of cells)
    eachPixel(cell, overview, page, (at) => {
      const [x, y] = [(at % page.width) - left, Math.floor(at / page.width) - top];
      if (x >= 0 && x < width && (page.pixels[at] ?? white) < (marker.grey + marker.paper) / 2)
        light[y * width + x] = 0;
    });
  const holes = blobsOf({ width, height, pixels: light }).filter((hole) => {
    const [short, long] = sidesOf(hole);
    const inch = step * resolution;
    const size = t.lightLetter;
    return (
      short >= size.short * inch &&
      long >= size.long * inch &&
      long <= size.max * inch &&
      hole.ink < size.fill * short * long
    );
  });
  return holes.length >= t.lightLetters;
}

/** A solid stroke or block. It spoils the reading of its line, unless it is erased. */
function isBlackBar(marker: Marker, resolution: number): boolean {
  const [short, long] = sidesOf(marker);
  return (
    marker.grey < t.black * marker.paper &&
    short >= t.bar.short * resolution &&
    long >= t.bar.long * resolution &&
    marker.pixels.length >= t.bar.fill * short * long
  );
}

/** Returns the grey that a pixel of the page would have on paper, given the grey of its ground. */
function lifting(marker: Marker, { overview, page, smooth }: Treatment): (at: number, ground: number) => number {
  if (!marker.grainy) return dividing(marker, page, overview);
  const { pixels } = smooth;
  const samples = Uint8Array.from(marker.pixels, (cell) => pixels[firstPixelOf(cell, overview, page)] ?? white);
  const ink = Math.min(quantileOf(samples, t.textQuantile) / marker.grey, t.palestText);
  const range = (1 - ink) * t.lifting;
  return (at, ground) => marker.paper * Math.max(0, Math.min(1, ((pixels[at] ?? white) / ground - ink) / range));
}

/** A marker darkens paper and ink alike. Its ground is measured for each pixel, or pale letters would be lost with it. */
function dividing(marker: Marker, page: GreyImage, { step }: Overview): (at: number) => number {
  const radius = Math.ceil((t.radius + 0.5) * step);
  const margin = 2 * radius + step;
  const [left, top] = [Math.max(0, marker.left * step - margin), marker.top * step - margin];
  const part = cropped(page, [left, top, marker.right * step + margin, marker.bottom * step + margin], 0);
  let ground: Uint8Array | undefined;
  return (at) => {
    ground ??= darkest(lightest(part, radius), radius).pixels;
    const own = ground[(Math.floor(at / page.width) - top) * part.width + (at % page.width) - left] ?? white;
    const grey = (page.pixels[at] ?? white) / Math.max(1, own);
    return marker.paper * Math.min(1, grey / t.noise);
  };
}

/** The pixels of an area, and those beside it, which its edge may cross. */
export function withEdge({ pixels }: ShadedArea, { width, height }: GreyImage): Set<number> {
  const cells = new Set(pixels);
  for (const way of [1, -1, width, -width])
    for (const at of pixels) if (at + way >= 0 && at + way < width * height) cells.add(at + way);
  return cells;
}

/** Visits the pixels of the page that one pixel of the overview stands for. */
export function eachPixel(cell: number, overview: Overview, page: GreyImage, visit: (at: number) => void): void {
  const start = firstPixelOf(cell, overview, page);
  for (let y = 0; y < overview.step; y += 1)
    for (let x = 0; x < overview.step; x += 1) visit(start + y * page.width + x);
}
