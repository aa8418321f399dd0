// Removes highlighter from the text under it, and removes the text under a black marker.
//
//    light     highlighter     the text is read
//    dark      could be either the text is read, and marked so that it is not published
//    black     redaction       the text is erased, even if the scan still shows it
//
// This comes before the background is whitened, which would bring out the text under a large black area.
import { markers as t } from '../restore-thresholds.ts';
import { graininess } from './grain.ts';
import { type GreyImage, white } from './grey-image.ts';
import { type Marker, treated, type Unmarked } from './marker-removal.ts';
import { type Overview, overviewOf, quantileOf, type ShadedArea, shadedAreasOf, sidesOf } from './shaded-areas.ts';

/** `resolution` is in dpi. */
export function withoutMarkers(page: GreyImage, resolution: number): Unmarked {
  const overview = overviewOf(page, resolution);
  const markers = shadedAreasOf(overview)
    .map((area) => markerOf(area, overview))
    .filter((marker) => needsTreatment(marker, overview));
  if (markers.length === 0) return { image: page, doubtful: null };
  return treated(markers, page, overview);
}

function markerOf(area: ShadedArea, { image, ground, grain, resolution }: Overview): Marker {
  const inGrain = grain ? area.pixels.filter((at) => grain[at] === graininess.grain) : [];
  const grainy = inGrain.length > t.grainShare * area.pixels.length;
  const greysIn = ({ pixels }: GreyImage): Uint8Array =>
    Uint8Array.from(grainy ? inGrain : area.pixels, (at) => pixels[at] ?? white);
  const [greys, grounds] = [greysIn(image), greysIn(ground)];
  const usualGround = quantileOf(grounds, 0.5);
  const shareOf = (test: (at: number) => boolean): number => greys.filter((_, at) => test(at)).length / greys.length;
  const text = shareOf((at) => (greys[at] ?? white) < t.textGrey * Math.min(usualGround, grounds[at] ?? 0));
  const isEven =
    shareOf((at) => Math.abs((grounds[at] ?? 0) - usualGround) <= t.unevenness * area.paper) >= t.evenShare;
  // A printed photograph is grain too, but it is neither even nor narrow.
  const isNarrow = area.pixels.length < t.widestStroke * resolution * sidesOf(area)[1];
  const hasText = grainy ? isEven || isNarrow : isEven && text >= t.textShare;
  return { ...area, grey: quantileOf(greys, t.greyQuantile), grainy, hasText };
}

/** Leaves alone the surroundings of a photographed sheet, light text on a dark banner, pictures and watermarks. */
function needsTreatment(marker: Marker, overview: Overview): boolean {
  const { left, top, right, bottom, pixels, grey, paper, grainy, hasText } = marker;
  const { width, height } = overview.image;
  const isAtEdge = left === 0 || top === 0 || right === width || bottom === height;
  if (isAtEdge && pixels.length > t.surroundings * width * height) return false;
  if (grey < t.dark * paper) return true;
  const [short, long] = sidesOf(marker);
  const mayBeWatermark = short >= t.watermark.side * overview.resolution && long < t.watermark.oblong * short;
  return hasText && (grainy || (!mayBeWatermark && grey < t.harmless * paper));
}
