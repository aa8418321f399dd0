// Finds the areas that are marked for redaction, but whose content was never removed (ISO 32000-1, 12.5.6.23).
import type { Dict, Page } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import { type Bounds, boundsOf, imageOf } from '../matrix.ts';
import { core } from '../patches/pdfjs.ts';
import type { PageFrame } from './page-frame.ts';

const numbersPerQuad = 8;

/** In display points. A mark counts even if it is hidden or has no appearance. */
export function redactionMarksOf(page: Page, { toDisplay }: PageFrame, max: number): Bounds[] {
  const areas = page.annotations.flatMap((reference) => {
    const annotation = redactAnnotation(page, reference);
    return annotation === null ? [] : areasOf(annotation);
  });
  // Dropping the marks beyond the limit would publish their text.
  const kept = areas.length <= max ? areas : [boundsAround(areas.flat())];
  return kept.flatMap((area) => (area === null ? [] : [imageOf(toDisplay, area)]));
}

/** Null for other annotations, and for damaged ones, which pdf.js skips too. */
function redactAnnotation({ xref }: Page, reference: unknown): Dict | null {
  try {
    const annotation = xref.fetchIfRef(reference);
    if (!(annotation instanceof core.Dict)) return null;
    const subtype = annotation.get('Subtype');
    return subtype instanceof core.Name && subtype.name === 'Redact' ? annotation : null;
  } catch {
    return null;
  }
}

/** One quadrilateral for each marked line. `Rect` surrounds them all, and applies if they are missing or damaged. */
function areasOf(annotation: Dict): Bounds[] {
  const points = annotation.getArray('QuadPoints');
  const numbers: unknown[] = Array.isArray(points) && points.length % numbersPerQuad === 0 ? points : [];
  const quads = Array.from({ length: numbers.length / numbersPerQuad }, (_, index) =>
    boundsAround(numbers.slice(index * numbersPerQuad, (index + 1) * numbersPerQuad)),
  );
  if (quads.length > 0 && quads.every((quad) => quad !== null)) return quads;
  const rect = boundsOf(annotation.getArray('Rect'));
  return rect === null ? [] : [rect];
}

/** Given `x, y, x, y, …`, their bounds; null if one is not a number. */
function boundsAround(points: readonly unknown[]): Bounds | null {
  const edge = (axis: number, pick: (one: number, other: number) => number): number =>
    points.flatMap((value, at) => (at % 2 === axis ? [Number(value)] : [])).reduce((one, other) => pick(one, other));
  return boundsOf([edge(0, Math.min), edge(1, Math.min), edge(0, Math.max), edge(1, Math.max)]);
}
