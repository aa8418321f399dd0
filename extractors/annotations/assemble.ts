// The assembler: turns annotations into facts with the parsers of the rules, and derives their evidence.
import { extractFacts, type MinutesFacts } from '../facts/facts.ts';
import type { Segmented } from '../segment/model.ts';
import type { Annotation } from './annotation.ts';
import { withAttendees } from './attendees.ts';
import { withFields } from './fields.ts';
import { withHeadings } from './headings.ts';
import { withItemFacts } from './item-facts.ts';

/** Structure comes first: the rules read the facts under the annotated headings, then annotations overrule them. */
export function assemble(segmented: Segmented, annotations: readonly Annotation[]): MinutesFacts {
  return assembleFacts(extractFacts(withHeadings(segmented, annotations)), annotations);
}

/** The second step of `assemble`, for sources that look at the rules' facts under the new headings. */
export function assembleFacts(facts: MinutesFacts, annotations: readonly Annotation[]): MinutesFacts {
  return withItemFacts(withAttendees(withFields(facts, annotations), annotations), annotations);
}
