// Gives the annotation that points at a finished fact.
import type { Attachment, Attendance, Decision, Vote } from '../../schemas/record.ts';
import type { ItemSegment } from '../segment/model.ts';
import type { Span } from '../text/span.ts';
import type {
  AttachmentAnnotation,
  AttendeeAnnotation,
  DecisionAnnotation,
  HeadingAnnotation,
  Source,
  SourcedSpan,
  VoteAnnotation,
} from './annotation.ts';
import { factSpan, headingSpan } from './spans.ts';

function at(fact: { readonly evidence: readonly Span[]; readonly confidence: number }, source: Source): SourcedSpan {
  return { ...factSpan(fact), source, confidence: fact.confidence };
}

export const annotationOf = {
  heading(item: ItemSegment, source: Source): HeadingAnnotation {
    const { heading, numberSpan: number, level, confidence } = item;
    const { start, end } = headingSpan(item);
    return { start, end, role: 'heading', from: heading.start, number, level, source, confidence };
  },
  attendee: (person: Attendance, source: Source): AttendeeAnnotation => ({
    ...at(person, source),
    role: 'attendee',
    status: person.status,
    office: person.role,
  }),
  decision: (decision: Decision, source: Source): DecisionAnnotation => ({
    ...at(decision, source),
    role: 'decision',
    outcome: decision.outcome,
  }),
  vote: (vote: Vote, source: Source): VoteAnnotation => ({ ...at(vote, source), role: 'vote', result: vote.result }),
  attachment: (attachment: Attachment, source: Source): AttachmentAnnotation => ({
    ...at(attachment, source),
    role: 'attachment',
  }),
};
