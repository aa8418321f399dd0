// Marks spans as coming from the model.
import type { SourcedSpan } from '#extractors/annotations/annotation.ts';
import type { Span } from '#extractors/text/span.ts';

/** A model gives no score. In the record, agreement with the tagger replaces this one. */
const confidence = 0.9;

export function fromModel({ start, end }: Span): SourcedSpan {
  return { start, end, source: 'model', confidence };
}
