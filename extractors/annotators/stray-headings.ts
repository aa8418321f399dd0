// Keeps decisions and withheld text that a new outline leaves outside all items under an item of their own.

import { type Annotation, type HeadingAnnotation, restated, type Source } from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { headingSpan, itemSpan, overlap } from '../annotations/spans.ts';
import type { Annotated } from '../assemble/draft.ts';
import { outlineOf } from '../assemble/outline.ts';
import { sentencesIn } from '../text/sentences.ts';
import type { Span } from '../text/span.ts';

/** The headings to add to `annotations`, which are those of `lower` and of `source`. */
export function strayHeadings(
  lower: Annotated,
  annotations: readonly Annotation[],
  source: Source,
  withheld: readonly Span[],
): HeadingAnnotation[] {
  const { segmented, headings: origins } = outlineOf(lower);
  const { layout, lexicon, items, tail } = segmented;
  const headings = merge(annotations, 'heading');
  const decisions = merge(annotations, 'decision');
  const touches = (spans: readonly Span[], span: Span): boolean => spans.some((other) => overlap(other, span) > 0);
  const first = headings.reduce((min, { from }) => Math.min(min, from), Infinity);
  const isWithheld = items.map((item) => touches(withheld, itemSpan(item)));
  const kept = items.flatMap((item, i) => {
    const origin = origins[i];
    if (!origin || headings.includes(origin) || touches(headings, headingSpan(item)) || touches(headings, item.heading))
      return [];
    const isOutside = item.heading.start < first || item.heading.start >= tail.start;
    const isNeeded = isWithheld[i] || (origin.body && touches(decisions, item.body));
    // Without this heading, open and closed text would be one item, and the open text would be withheld too.
    const isBorder = source === 'tagger' && i > 0 && isWithheld[i] !== isWithheld[i - 1];
    return (isOutside && isNeeded) || isBorder ? [restated(origin, source)] : [];
  });
  // The other sources name the item of a decision, or look for decisions only within items.
  if (source !== 'tagger') return kept;
  const top = Math.min(first, ...kept.filter(({ body }) => !body).map(({ from }) => from));
  for (const { start, end, under, confidence } of decisions.filter((each) => each.end <= top)) {
    const body = { start, end };
    const [title = body] = sentencesIn(layout.text, body, lexicon);
    if (under === undefined && !kept.some((other) => overlap(other.body ?? other, body) > 0))
      kept.push({ ...title, role: 'heading', from: title.start, number: null, level: 1, body, source, confidence });
  }
  return kept;
}
