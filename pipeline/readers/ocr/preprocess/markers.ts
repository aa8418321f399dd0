// Removes highlighter from the text under it, and removes the text under a black marker.
//
//    light     highlighter     the text is read
//    dark      could be either the text is read, and marked so that it is not published
//    black     redaction       the text is erased, even if the scan still shows it
//
// This comes before the background is whitened, which would bring out the text under a large black area.

import type { PixelBounds } from '../engine/hocr.ts';
import { markers as t } from '../restore-thresholds.ts';
import { withDarkPatchesHidden } from './dark-patches.ts';
import { graininess } from './grain.ts';
import { cropped, type GreyImage, white } from './grey-image.ts';
import { type Marker, treated, type Unmarked } from './marker-removal.ts';
import {
  firstPixelOf,
  type Overview,
  overviewOf,
  quantileOf,
  type ShadedArea,
  shadedAreasOf,
  sidesOf,
} from './shaded-areas.ts';

/** `resolution` is in dpi. */
export function withoutMarkers(page: GreyImage, resolution: number): Unmarked {
  const overview = overviewOf(page, resolution);
  const markers = shadedAreasOf(overview)
    .flatMap((area) => markerOf(area, page, overview) ?? [])
    .filter((marker) => needsTreatment(marker, overview));
  const plain = { image: page, redacted: page, doubtful: null, dark: null };
  return withDarkPatchesHidden(markers.length === 0 ? plain : treated(markers, page, overview), overview, markers);
}

/** Whether a word lies under one of the `doubtful` markers. */
export function isUnder(doubtful: GreyImage, [left, top, right, bottom]: PixelBounds): boolean {
  const { pixels } = cropped(doubtful, [Math.floor(left), Math.floor(top), Math.ceil(right), Math.ceil(bottom)], 0);
  return pixels.filter((grey) => grey < white / 2).length > t.wordShare * pixels.length;
}

/** Null if the area is too thin, or has so much paper in it that it is a word in bold letters. */
function markerOf(area: ShadedArea, page: GreyImage, overview: Overview): Marker | null {
  const { image, ground, grain, resolution } = overview;
  const inGrain = grain ? area.pixels.filter((at) => grain[at] === graininess.grain) : [];
  const grainy = inGrain.length > t.grainShare * area.pixels.length;
  const inner = grainy ? inGrain : interiorOf(area, image.width);
  if (inner.length < t.interiorShare * area.pixels.length) return null;
  const shareOf = (test: (at: number) => boolean): number => inner.filter(test).length / inner.length;
  const quantileIn = ({ pixels }: GreyImage, share: number): number =>
    quantileOf(
      Uint8Array.from(inner, (at) => pixels[at] ?? white),
      share,
    );
  const [grey, usualGround] = [quantileIn(image, t.greyQuantile), quantileIn(ground, 0.5)];
  const sampleAt = (at: number): number => page.pixels[firstPixelOf(at, overview, page)] ?? white;
  if (!grainy && shareOf((at) => sampleAt(at) > (grey + area.paper) / 2) > t.paperShare) return null;
  const text = shareOf((at) => (image.pixels[at] ?? white) < t.textGrey * Math.min(grey, ground.pixels[at] ?? 0));
  const even = shareOf((at) => Math.abs((ground.pixels[at] ?? 0) - usualGround) <= t.unevenness * area.paper);
  // A printed photograph is grain too, but it is neither even nor narrow.
  const [short, long] = sidesOf(area);
  const isNarrow = area.pixels.length < t.widestStroke * resolution * long;
  const isPunchHole = long < t.punchHole.oblong * short && long < t.punchHole.side * resolution;
  // The dark edges of a scan form one area around its sheet, or a strip along one side.
  const isStrip =
    (area.left === 0 || area.right === image.width) && area.bottom - area.top > t.edgeStrip * (area.right - area.left);
  const isFrame = isStrip || (short > image.width / 2 && area.pixels.length < t.surroundings * short * long);
  const hasText = grainy
    ? even >= t.evenShare || isNarrow
    : even >= t.evenShare && text >= t.textShare && !isPunchHole && !isFrame;
  return { ...area, grey, grainy, hasText };
}

/** The pixels that are not near the edge, which is lighter than the rest. */
function interiorOf({ pixels }: ShadedArea, width: number): number[] {
  const all = new Set(pixels);
  return pixels.filter((at) => [1, -1, width, -width].every((way) => all.has(at + t.edge * way)));
}

/** Leaves alone the surroundings of a photographed sheet, light text on a dark banner, pictures and watermarks. */
function needsTreatment(marker: Marker, overview: Overview): boolean {
  const { left, top, right, bottom, pixels, grey, paper, grainy, hasText } = marker;
  const { width, height } = overview.image;
  const isAtEdge = left === 0 || top === 0 || right === width || bottom === height;
  if (isAtEdge && pixels.length > t.surroundings * width * height) return false;
  if (grey < t.dark * paper) return true;
  const [short, long] = sidesOf(marker);
  const mayBeWatermark =
    short >= t.watermark.side * overview.resolution &&
    long < t.watermark.oblong * short &&
    pixels.length < t.watermark.fill * short * long;
  return hasText && (grainy || (!mayBeWatermark && grey < t.harmless * paper));
}
