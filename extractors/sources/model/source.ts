// Marks spans as coming from the model.
import type { SourcedSpan } from '../../annotations/annotation.ts';
import type { Span } from '../../text/span.ts';

/** Raw scores. A model gives none, so agreement with the rules is the only signal. */
const confidences = { confirmed: 0.95, alone: 0.8 } as const;

export function fromModel({ start, end }: Span, isConfirmed = false): SourcedSpan {
  return { start, end, source: 'model', confidence: isConfirmed ? confidences.confirmed : confidences.alone };
}
