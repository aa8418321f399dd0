// Builds the header fields of the meeting from annotations.

import { withConfirmed } from '#schemas/confirmation.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { Meeting } from '#schemas/record.ts';
import type { MeetingField } from '../annotations/annotation.ts';
import {
  annotationSources,
  type FieldAnnotation,
  meetingFields,
  passagesOf,
  ruleOf,
} from '../annotations/annotation.ts';
import { merge } from '../annotations/merge.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { evidenceOf } from '../layout/evidence.ts';
import type { Segmented } from '../outline/model.ts';
import type { Scope } from '../parse/context.ts';
import { isTextField, valueAround, valuesIn } from '../parse/meeting/field-values.ts';
import type { CitedTime } from '../parse/meeting/times.ts';
import { inOneHalfOfDay } from '../parse/meeting/times.ts';
import { fold } from '../text/folding.ts';
import type { Span } from '../text/span.ts';
import { sliceOf } from '../text/span.ts';
import type { Annotated } from './draft.ts';

interface Field {
  readonly annotation: FieldAnnotation;
  readonly value: string;
  readonly evidence: Evidence[];
  readonly confidence: number;
  /** Entered by a reviewer and not printed at the evidence. */
  readonly isTyped?: boolean;
  readonly isCorrected?: boolean;
  readonly isAmbiguous?: boolean;
  readonly isYearInferred?: boolean;
}

type MeetingHead = Omit<Meeting, 'chair' | 'secretary' | 'quorum'>;

export interface BuiltMeeting {
  readonly meeting: MeetingHead;
  /** Two printed dates speak for two days, or a date can be read two ways. */
  readonly dateAmbiguous: boolean;
  readonly origins: readonly FieldAnnotation[];
}

export function buildMeeting({ segmented, reading, annotations, notes }: Annotated): BuiltMeeting {
  const rank = ({ annotation }: Field): number => annotationSources.indexOf(annotation.source);
  const found = meetingFields.flatMap((role) =>
    merge(annotations, role)
      .flatMap((annotation) => fieldOf(annotation, { segmented, context: reading.context }) ?? [])
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, 1),
  );
  const fields = withHalfOfDay(found, segmented);
  const textOf = (role: MeetingField): string | null =>
    fields.find(({ annotation }) => annotation.role === role)?.value ?? null;
  const { classification, title, previousMeeting, nextMeeting } = reading.fields;
  const meeting: MeetingHead = {
    organization: textOf('organization'),
    body: textOf('body'),
    classification: classification?.value ?? null,
    number: textOf('number'),
    date: textOf('date'),
    startTime: textOf('startTime'),
    endTime: textOf('endTime'),
    location: textOf('location'),
    title: title?.value ?? null,
    previousMeeting: previousMeeting?.value ?? null,
    nextMeeting: nextMeeting?.value ?? null,
    confidence: {},
    evidence: {},
  };
  for (const { annotation, confidence, evidence } of fields) {
    meeting.confidence[annotation.role] = confidence;
    if (evidence.length > 0 || annotation.source !== 'metadata') meeting.evidence[annotation.role] = evidence;
  }
  for (const [name, field] of Object.entries(reading.fields)) {
    if (!field) continue;
    meeting.confidence[name] = field.confidence;
    meeting.evidence[name] = field.passages.flatMap((span) => evidenceOf(segmented.layout, span, field.rule));
  }
  if (fields.some(({ isYearInferred }) => isYearInferred)) meeting.yearInferred = true;
  const typed = fields.filter(({ isTyped }) => isTyped).map(({ annotation }) => annotation.role);
  const isDeleted = (role: MeetingField): boolean =>
    meeting[role] === null &&
    (notes.corrections?.changes ?? []).some((each) => each.role === role && each.op === 'delete');
  const corrected = meetingFields.filter(
    (role) => isDeleted(role) || fields.some(({ annotation, isCorrected }) => annotation.role === role && isCorrected),
  );
  return {
    meeting: withConfirmed(typed.length > 0 ? { ...meeting, typed } : meeting, corrected, 'correction'),
    dateAmbiguous: fields.some(({ isAmbiguous }) => isAmbiguous),
    origins: fields.map(({ annotation }) => annotation),
  };
}

/** Null if the span does not parse. */
function fieldOf(annotation: FieldAnnotation, scope: Scope): Field | null {
  const { segmented, context } = scope;
  const { role, confidence, values, amends, settled } = annotation;
  if (values?.value)
    return typedField(annotation, values.value, amends?.role === role ? fieldOf(amends, scope) : null, segmented);
  const cited = (spans: readonly Span[]): Evidence[] =>
    spans.flatMap((span) => evidenceOf(segmented.layout, span, ruleOf(annotation)));
  const passages = passagesOf(annotation);
  if (settled) return { annotation, confidence, evidence: cited(passages), ...settled };
  if (isTextField(role)) {
    const value = passages.map((span) => sliceOf(segmented.layout.text, span)).join(' ');
    const isWeekday = annotation.source === 'tagger' && isDayName(value, segmented);
    return value && !isWeekday ? { annotation, confidence, evidence: cited(passages), value } : null;
  }
  const found = valueAround(segmented, role, annotation, context.meetingDate);
  if (!found) return null;
  const { value, printed = [found], isAmbiguous = false, isYearInferred = false } = found;
  return { annotation, value, evidence: cited(printed), confidence, isAmbiguous, isYearInferred };
}

/** `Lunae`, or `Monday the 6th`, unlike `Monday Club`. */
function isDayName(value: string, { lexicon }: Segmented): boolean {
  const [, word = ''] = /^(\p{L}{5,14})(?:$|,? (?:\p{L}{1,3} )?\d)/u.exec(fold(value)) ?? [];
  return meetingMatchers(lexicon).weekdays.has(word);
}

/** `amended` is a field with the same value. */
function typedField(annotation: FieldAnnotation, value: string, amended: Field | null, segmented: Segmented): Field {
  const { role, source, passages = [] } = annotation;
  if (amended?.value === value)
    return { ...amended, annotation, confidence: source === 'metadata' ? 1 : amended.confidence, isAmbiguous: false };
  const printed = passages.flatMap((span) => valuesIn(segmented, role, span)).find((found) => found.value === value);
  const evidence = (printed ? [printed] : passages).flatMap((span) =>
    evidenceOf(segmented.layout, span, ruleOf(annotation)),
  );
  const isCorrected = source === 'correction';
  return { annotation, value, evidence, confidence: 1, isCorrected, isTyped: isCorrected && !printed };
}

/** "7:40 p.m. … 8:55": a time without am or pm takes that of the other. */
function withHalfOfDay(fields: readonly Field[], segmented: Segmented): readonly Field[] {
  const [start, end] = ['startTime', 'endTime'].map((role) =>
    fields.find(({ annotation }) => annotation.role === role),
  );
  if (!start || !end || (start.annotation.settled && end.annotation.settled)) return fields;
  const timeOf = ({ value, evidence }: Field): CitedTime => ({ value, spans: evidence });
  const settled = inOneHalfOfDay(segmented, timeOf(start), timeOf(end));
  return fields.map((field) => {
    const time = field === start ? settled.start : field === end ? settled.end : null;
    if (!time || time.value === field.value || field.annotation.values) return field;
    const evidence = time.spans.flatMap((span) => evidenceOf(segmented.layout, span, ruleOf(field.annotation)));
    return { ...field, value: time.value, evidence };
  });
}
