// Finds the text below a run-in recommendation, in documents without decision labels.
//
//   Indstilling: Bestyrelsen godkender optagelsen       ← recommended
//   Ek fortalte om klubben. Optagelsen godkendt.        ← the outcome
import type { SectionSegment, Segmented } from '#extractors/outline/model.ts';
import type { Span } from '#extractors/text/span.ts';

/** Given a section, returns the paragraphs below a recommendation on the line of its label; none elsewhere. */
export function belowRecommendation({ role, heading, body }: SectionSegment, segmented: Segmented): Span[] {
  const { text } = segmented.layout;
  if (role !== 'recommendation' || heading === null || labelsDecisions(segmented)) return [];
  const end = text.slice(body.start, body.end).indexOf('\n');
  const beside = !text.slice(heading.end, body.start).includes('\n');
  if (!beside || end < 1 || /[:,;]\s{0,2}$/u.test(text.slice(body.start, body.start + end))) return [];
  return [{ start: body.start + end + 1, end: body.end }];
}

/** If the document labels its decisions, unlabelled text here is not one. */
function labelsDecisions({ items }: Segmented): boolean {
  return items.some(({ sections }) => sections.some(({ role, heading }) => role === 'decision' && heading !== null));
}
