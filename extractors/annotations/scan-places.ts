// Places on a scan. Its ink stays where it is, so a place means the same words however OCR spells them.
import type { Box, PageModel } from '#schemas/pages.ts';

/** The share of the smaller box that two boxes of the same ink have in common, along the line and across it. */
const sameInk = { along: 0.3, across: 0.5 } as const;
/** Points by which rounding may move an edge. */
const sameEdge = 0.05;
/** Keeps the work small for a very long line of very small words. */
const maxSteps = 200;

/** True if OCR read the page, here or before it was imported. */
export function isReadFromInk({ textSource, layerFinding, transcription }: PageModel): boolean {
  return !transcription && (textSource === 'ocr' || textSource === 'mixed' || layerFinding === 'hidden-layer');
}

/** True if a box from an earlier reading of the page means the same ink in this one. */
export function keepsPlace(page: PageModel | undefined, box: Box): boolean {
  if (!page || !isReadFromInk(page) || page.words.length === 0) return false;
  if (page.textSource === 'text-layer' && !isFromLayer(page, box)) return false;
  const { failed, handwritten, unchecked, placesChanged, isReread, layerFinding, words } = page;
  const replacesLayer = isReread && (layerFinding === 'hidden-layer' || layerFinding === 'poor-layer');
  const isEstimated = !page.hasCorrectedLines && words.some(({ lineBox }) => lineBox);
  return failed === null && !(handwritten || unchecked || placesChanged || replacesLayer || isEstimated);
}

/** A text layer may lie beside its ink, so only the boxes of its own words say where they are. */
function isFromLayer({ words }: PageModel, box: Box): boolean {
  const inside = words.filter((word) => isSameInk(word.box, box));
  return ([0, 1] as const).every((axis) => inside.some((word) => Math.abs(word.box[axis] - box[axis]) <= sameEdge));
}

export function isSameInk(one: Box, other: Box): boolean {
  const shared = (from: 0 | 1, size: 2 | 3): number =>
    (Math.min(one[from] + one[size], other[from] + other[size]) - Math.max(one[from], other[from])) /
    Math.min(one[size], other[size]);
  return shared(0, 2) >= sameInk.along && shared(1, 3) >= sameInk.across;
}

/** Overlapping boxes from the first word of a line to its last. One box around a sloping line would take in others. */
export function boxesAlong(first: Box, last: Box): Box[] {
  const distance = Math.hypot(last[0] - first[0], last[1] - first[1]);
  const side = Math.max(1, Math.min(first[2], first[3], last[2], last[3]));
  const steps = Math.min(maxSteps, Math.ceil((2 * distance) / side));
  return Array.from({ length: steps + 1 }, (_, step) => {
    const between = (i: 0 | 1 | 2 | 3): number => first[i] + ((last[i] - first[i]) * step) / Math.max(1, steps);
    return [between(0), between(1), between(2), between(3)];
  });
}
