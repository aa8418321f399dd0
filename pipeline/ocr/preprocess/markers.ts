// Removes highlighter from the text under it, and removes the text under a black marker.
//
//    light     highlighter     the text is read
//    dark      could be either the text is read, and marked so that it is not published
//    black     redaction       the text is erased, even if the scan still shows it
//
// This comes before the background is whitened, which would bring out the text under a large black area.
import { markers as t } from '../restore-thresholds.ts';
import { blobsOf } from './blobs.ts';
import { withoutGrain } from './grain.ts';
import { cropped, type GreyImage, white } from './grey-image.ts';
import { upTo } from './ink.ts';
import { darkest } from './morphology.ts';
import { type Overview, overviewOf, quantileOf, type ShadedArea, shadedAreasOf } from './shaded-areas.ts';

export interface Unmarked {
  readonly image: GreyImage;
  /** Black where text was read through a marker that may be a redaction; null if there is no such place. */
  readonly doubtful: GreyImage | null;
}

interface Marker extends ShadedArea {
  /** Its median grey. */
  readonly grey: number;
  readonly grainy: boolean;
  /** The share of its pixels that are clearly darker than the marker. */
  readonly text: number;
  /** The share of its pixels whose ground has about its median grey. */
  readonly even: number;
}

/** `resolution` is in dpi. */
export function withoutMarkers(page: GreyImage, resolution: number): Unmarked {
  const overview = overviewOf(page, resolution);
  const markers = shadedAreasOf(overview)
    .map((area) => markerOf(area, overview))
    .filter((marker) => needsTreatment(marker, overview));
  if (markers.length === 0) return { image: page, doubtful: null };
  const treatment: Treatment = {
    overview,
    page,
    smooth: markers.some(({ grainy }) => grainy) ? withoutGrain(page, resolution) : page,
    widened: darkest(overview.ground, t.radius),
    result: page.pixels.slice(),
    doubtful: new Uint8Array(page.pixels.length).fill(white),
  };
  for (const marker of markers) treat(marker, treatment);
  return {
    image: { ...page, pixels: treatment.result },
    doubtful: treatment.doubtful.includes(0) ? { ...page, pixels: treatment.doubtful } : null,
  };
}

function markerOf(area: ShadedArea, { image, ground, grain, paper }: Overview): Marker {
  const greysIn = ({ pixels }: GreyImage): Uint8Array => Uint8Array.from(area.pixels, (at) => pixels[at] ?? white);
  const [greys, grounds] = [greysIn(image), greysIn(ground)];
  const usualGround = quantileOf(grounds, 0.5);
  const shareOf = (test: (at: number) => boolean): number => greys.filter((_, at) => test(at)).length / greys.length;
  const grainy = grain !== null && area.pixels.filter((at) => grain[at]).length > area.pixels.length / 2;
  return {
    ...area,
    paper: grainy ? Math.max(area.paper, paper) : area.paper,
    grey: grainy ? quantileOf(greys, t.grainQuantile) : usualGround,
    grainy,
    text: shareOf((at) => (greys[at] ?? white) < t.textGrey * Math.min(usualGround, grounds[at] ?? 0)),
    even: shareOf((at) => Math.abs((grounds[at] ?? 0) - usualGround) <= t.unevenness * area.paper),
  };
}

/** Leaves alone the surroundings of a photographed sheet, light text on a dark banner, pictures and watermarks. */
function needsTreatment(marker: Marker, overview: Overview): boolean {
  const { left, top, right, bottom, pixels, grey, paper, grainy, text, even } = marker;
  const { width, height } = overview.image;
  const isAtEdge = left === 0 || top === 0 || right === width || bottom === height;
  if (isAtEdge && pixels.length > t.surroundings * width * height) return false;
  if (grey < t.dark * paper) return true;
  const [short, long] = sidesOf(marker);
  const mayBeWatermark = short >= t.watermark.side * overview.resolution && long < t.watermark.oblong * short;
  return even >= t.evenShare && (grainy || (!mayBeWatermark && text >= t.textShare && grey < t.harmless * paper));
}

function sidesOf({ left, top, right, bottom }: ShadedArea): [short: number, long: number] {
  return [Math.min(right - left, bottom - top), Math.max(right - left, bottom - top)];
}

/** Light text on a dark banner leaves holes of the size of letters. */
function hasLightLetters({ left, top, right, bottom, grey, paper }: Marker, { page, overview }: Treatment): boolean {
  const { step, resolution } = overview;
  const part = cropped(page, [left * step, top * step, right * step, bottom * step], 1);
  const inverted = { ...part, pixels: part.pixels.map((value) => white - value) };
  const holes = blobsOf(upTo(white - Math.round((grey + paper) / 2), inverted)).filter((hole) => {
    const longest = Math.max(hole.right - hole.left, hole.bottom - hole.top) / (step * resolution);
    return longest >= t.lightLetter.min && longest <= t.lightLetter.max;
  });
  return holes.length >= t.lightLetters;
}

interface Treatment {
  readonly overview: Overview;
  readonly page: GreyImage;
  /** The page without grain. */
  readonly smooth: GreyImage;
  /** The ground, with each area widened over its own edge. */
  readonly widened: GreyImage;
  readonly result: Uint8Array;
  readonly doubtful: Uint8Array;
}

function treat(marker: Marker, treatment: Treatment): void {
  const { overview, page, smooth, widened, result, doubtful } = treatment;
  const { paper, grainy } = marker;
  const isBanner = !grainy && hasLightLetters(marker, treatment);
  const hasText = !isBanner && (grainy || marker.text >= t.textShare) && marker.even >= t.evenShare;
  const isErased = !isBanner && isBlackBar(marker, overview.resolution);
  for (const cell of withEdge(marker, overview.image)) {
    const own = overview.ground.pixels[cell] ?? white;
    const ground = grainy && overview.grain?.[cell] ? Math.max(marker.grey, own) : (widened.pixels[cell] ?? white);
    const isLegible = hasText && ground >= t.black * paper;
    const isDark = (grainy ? ground : own) < t.dark * paper;
    eachPixel(cell, overview, page, (at) => {
      const grey = smooth.pixels[at] ?? white;
      if (isErased) result[at] = paper;
      else if (isLegible) {
        result[at] = lifted((grainy ? grey : (page.pixels[at] ?? white)) / ground, marker);
        if (isDark) doubtful[at] = 0;
      } else if (isDark && (page.pixels[at] ?? white) < (own + paper) / 2)
        // Nothing darker than the area stays visible in it.
        result[at] = 0;
    });
  }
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

/** Given a pixel's grey as a share of the marker's, its grey on paper. */
function lifted(share: number, { paper, grainy }: Marker): number {
  const range = t.lifting[grainy ? 'grainy' : 'plain'];
  return paper * Math.max(0, Math.min(1, (share - range.black) / (range.white - range.black)));
}

/** The pixels of an area, and those beside it, which its edge may cross. */
function withEdge({ pixels }: ShadedArea, { width, height }: GreyImage): Set<number> {
  const cells = new Set(pixels);
  for (const way of [1, -1, width, -width])
    for (const at of pixels) if (at + way >= 0 && at + way < width * height) cells.add(at + way);
  return cells;
}

/** Visits the pixels of the page that one pixel of the overview stands for. */
function eachPixel(cell: number, { image, step }: Overview, { width }: GreyImage, visit: (at: number) => void): void {
  const start = step * (Math.floor(cell / image.width) * width + (cell % image.width));
  for (let y = 0; y < step; y += 1) for (let x = 0; x < step; x += 1) visit(start + y * width + x);
}
