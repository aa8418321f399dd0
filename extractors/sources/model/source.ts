// Marks spans and facts as coming from the model.
import type { Evidence } from '../../../schemas/evidence.ts';
import { meetingFields, type SourcedSpan } from '../../annotations/annotation.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import type { Span } from '../../text/span.ts';

/** Raw scores. A model gives none, so agreement with the rules is the only signal. */
const confidences = { confirmed: 0.95, alone: 0.8 } as const;

export function fromModel({ start, end }: Span, isConfirmed = false): SourcedSpan {
  return { start, end, source: 'model', confidence: isConfirmed ? confidences.confirmed : confidences.alone };
}

/** A fact that the model confirmed has the rules' evidence, but its outcome or status is the model's. */
export function withModelSource(
  facts: MinutesFacts,
  wasChosen: (role: string, evidence: Span) => boolean,
): MinutesFacts {
  const renamed = (role: string, evidence: Evidence[]): Evidence[] =>
    evidence.some((entry) => wasChosen(role, entry))
      ? evidence.map((entry) => ({ ...entry, rule: `model-${role}` }))
      : evidence;
  const all = <Fact extends { evidence: Evidence[] }>(role: string, list: readonly Fact[]): Fact[] =>
    list.map((fact) => ({ ...fact, evidence: renamed(role, fact.evidence) }));
  const evidence = { ...facts.meeting.evidence };
  for (const field of meetingFields) if (evidence[field]) evidence[field] = renamed(field, evidence[field]);
  return {
    ...facts,
    meeting: { ...facts.meeting, evidence },
    attendance: all('attendee', facts.attendance),
    attachments: all('attachment', facts.attachments),
    items: all('heading', facts.items).map((item) => ({
      ...item,
      decisions: all('decision', item.decisions),
      votes: all('vote', item.votes),
      attachments: all('attachment', item.attachments),
    })),
  };
}
