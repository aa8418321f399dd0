// Sets the header fields of the meeting from annotations.
import type { Meeting } from '../../schemas/record.ts';
import type { MinutesFacts } from '../facts/facts.ts';
import type { Segmented } from '../segment/model.ts';
import { findDates } from '../text/dates.ts';
import { evidenceOf, type Span, sliceOf } from '../text/span.ts';
import { spelledTimes } from '../text/spelled-times.ts';
import { findTimes } from '../text/times.ts';
import { type Annotation, type MeetingField, meetingFields } from './annotation.ts';
import { mergeFacts, rankOf, ruleOf } from './precedence.ts';
import { factSpan, hull } from './spans.ts';

export interface FieldValue extends Span {
  readonly value: string;
}

export function withFields(facts: MinutesFacts, annotations: readonly Annotation[]): MinutesFacts {
  const meeting = meetingFields.reduce(
    (current, field) => withField(current, field, annotations, facts.segmented),
    facts.meeting,
  );
  return { ...facts, meeting, dateAmbiguous: facts.dateAmbiguous && meeting.date === facts.meeting.date };
}

/** The value that a field has now, with its span. */
export function currentValue(meeting: Meeting, field: MeetingField): FieldValue | null {
  const value = meeting[field];
  return value === null ? null : { ...hull(meeting.evidence[field] ?? []), value };
}

export function isTextField(field: MeetingField): boolean {
  return field !== 'date' && field !== 'startTime' && field !== 'endTime';
}

/** The dates or times in a span, or its text. An ambiguous date is left out. */
export function valuesIn({ layout, folded, lexicon }: Segmented, field: MeetingField, span: Span): FieldValue[] {
  if (isTextField(field)) return [{ start: span.start, end: span.end, value: sliceOf(layout.text, span) }];
  const text = folded.slice(span.start, span.end);
  const found =
    field === 'date'
      ? findDates(text, lexicon.calendar).map((date) => ({ ...date, value: date.ambiguous ? null : date.iso }))
      : [...findTimes(text), ...spelledTimes(text, lexicon.language.general, lexicon.numbers)];
  return found.flatMap(({ start, end, value }) =>
    value === null ? [] : [{ start: span.start + start, end: span.start + end, value }],
  );
}

function withField(
  meeting: Meeting,
  field: MeetingField,
  annotations: readonly Annotation[],
  segmented: Segmented,
): Meeting {
  const { [field]: evidence = [], ...otherEvidence } = meeting.evidence;
  const { [field]: confidence = 0, ...otherConfidence } = meeting.confidence;
  const current = meeting[field];
  const [best] = mergeFacts(annotations, {
    role: field,
    ruleFacts: current === null ? [] : [{ value: current, evidence, confidence, rank: Infinity }],
    spanOf: factSpan,
    build(annotation, confirmed) {
      const value = confirmed?.value ?? valuesIn(segmented, field, annotation)[0]?.value;
      if (!value) return null;
      const place = confirmed?.evidence ?? evidenceOf(segmented.layout, annotation, ruleOf(annotation));
      return { value, evidence: place, confidence: annotation.confidence, rank: rankOf(annotation) };
    },
  }).sort((a, b) => a.rank - b.rank);
  return {
    ...meeting,
    [field]: best?.value ?? null,
    evidence: best ? { ...meeting.evidence, [field]: best.evidence } : otherEvidence,
    confidence: best ? { ...meeting.confidence, [field]: best.confidence } : otherConfidence,
  };
}
