// Takes the attachments that an agenda system states, in place of those that were guessed from the text.
import { type Annotation, rejectOthers } from '../annotations/annotation.ts';
import type { Annotated } from '../assemble/draft.ts';
import { statedSpans } from '../layout/links.ts';
import { withSource } from './contribution.ts';

export function withStated(lower: Annotated): Annotated {
  const source = 'metadata';
  const attachments = statedSpans(lower.segmented.layout, 'attachment').map(
    ({ start, end }): Annotation => ({ role: 'attachment', source, confidence: 1, start, end }),
  );
  return attachments.length > 0
    ? withSource(lower, source, [rejectOthers('attachment', source), ...attachments])
    : lower;
}
