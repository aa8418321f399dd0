// Drops the facts that were found in the noise that OCR makes of handwriting.
import type { Annotated } from '../assemble/draft.ts';
import { evidenceOf, type Span } from '../text/span.ts';

/** The words stay, so that a printed stamp still closes the page and corrections keep their places. */
export function withoutHandwriting(found: Annotated): Annotated {
  const { segmented, annotations, reading } = found;
  const pages = new Set(segmented.layout.pdfPages.flatMap(({ number, handwritten }) => (handwritten ? number : [])));
  if (pages.size === 0) return found;
  const isLegible = (span: Span): boolean => !pages.has(evidenceOf(segmented.layout, span, '')[0]?.page ?? 0);
  const noisy = Object.entries(reading.fields).filter(([, field]) => field && !field.passages.every(isLegible));
  return {
    ...found,
    annotations: annotations.filter((each) => each.role === 'closed' || each.role === 'not-fact' || isLegible(each)),
    reading: { ...reading, fields: { ...reading.fields, ...Object.fromEntries(noisy.map(([name]) => [name, null])) } },
  };
}
