// Wraps the rules' facts as annotations, which a source can pass on, change or compare with its own.
import type { MinutesFacts } from '../facts/facts.ts';
import type { Segmented } from '../segment/model.ts';
import type { Span } from '../text/span.ts';
import type {
  AttachmentAnnotation,
  AttendeeAnnotation,
  DecisionAnnotation,
  HeadingAnnotation,
  SourcedSpan,
  VoteAnnotation,
} from './annotation.ts';
import { factSpan, headingSpan, overlapIndex, spanSimilarity } from './spans.ts';

type Source = SourcedSpan['source'];

interface Confirmations {
  readonly attendees: AttendeeAnnotation[];
  readonly decisions: DecisionAnnotation[];
  readonly votes: VoteAnnotation[];
  readonly attachments: AttachmentAnnotation[];
}

/** Span similarity from which two sources mean the same fact. */
const sameFact = 0.75;

export function confirmedHeadings({ items }: Segmented, source: Source): HeadingAnnotation[] {
  return items.map((item) => {
    const { heading, numberSpan: number, level, confidence } = item;
    return { ...headingSpan(item), role: 'heading', from: heading.start, number, level, source, confidence };
  });
}

export function confirmedFacts(facts: MinutesFacts, source: Source): Confirmations {
  const at = (fact: { evidence: readonly Span[]; confidence: number }): SourcedSpan => ({
    ...factSpan(fact),
    source,
    confidence: fact.confidence,
  });
  const { attendance, items } = facts;
  return {
    attendees: attendance.map((each) => ({ ...at(each), role: 'attendee', status: each.status, office: each.role })),
    decisions: items
      .flatMap((item) => item.decisions)
      .map((each) => ({ ...at(each), role: 'decision', outcome: each.outcome })),
    votes: items.flatMap((item) => item.votes).map((each) => ({ ...at(each), role: 'vote', result: each.result })),
    attachments: [...items, facts]
      .flatMap((each) => each.attachments)
      .map((each) => ({ ...at(each), role: 'attachment' })),
  };
}

/** The share, 0..1, of the facts of two readings that only one of them has. */
export function disagreement(one: MinutesFacts, other: MinutesFacts): number {
  const [left = [], right = []] = [one, other].map((facts): Span[][] => [
    confirmedHeadings(facts.segmented, 'profile'),
    ...Object.values(confirmedFacts(facts, 'profile')),
  ]);
  const near = right.map((spans) => overlapIndex(spans));
  const shared = left.flatMap((spans, i) =>
    spans.filter((a) => near[i]?.(a).some((b) => spanSimilarity(a, b) >= sameFact)),
  );
  const total = left.flat().length + right.flat().length;
  return total === 0 ? 0 : Math.max(0, 1 - (2 * shared.length) / total);
}
