// Builds the header fields of the meeting from annotations.
import type { Evidence } from '../../schemas/evidence.ts';
import { annotationSources, type FieldAnnotation, meetingFields, ruleOf } from '../annotations/annotation.ts';
import { sameSpan, sharedLength } from '../annotations/spans.ts';
import { isTextField, valueAround, valuesIn } from '../parse/meeting/field-values.ts';
import type { Segmented } from '../segment/model.ts';
import type { Verdict } from '../sources/rules/meeting/claims.ts';
import type { MeetingFacts, MeetingHead } from '../sources/rules/meeting/meeting.ts';
import { yearInferred } from '../sources/rules/meeting/meeting-date.ts';
import { inOneHalfOfDay } from '../sources/rules/meeting/meeting-times.ts';
import { evidenceOf } from '../text/span.ts';
import { withLineages } from './build.ts';
import type { Annotated, RuleReading } from './draft.ts';

interface Field {
  readonly annotation: FieldAnnotation;
  readonly value: string;
  readonly evidence: Evidence[];
  readonly confidence: number;
  /** Entered by a reviewer and not printed at the evidence. */
  readonly isTyped?: boolean;
  readonly isAmbiguous?: boolean;
  readonly isYearInferred?: boolean;
}

export interface BuiltMeeting extends MeetingFacts {
  readonly origins: readonly FieldAnnotation[];
}

export function buildMeeting({ reading, annotations }: Annotated, segmented: Segmented): BuiltMeeting {
  const rank = ({ annotation }: Field): number => annotationSources.indexOf(annotation.source);
  const found = meetingFields.flatMap((role) =>
    withLineages(annotations, role)
      .flatMap(({ amended, ruled }) => fieldOf(amended, ruled, reading, segmented) ?? [])
      .sort((a, b) => rank(a) - rank(b))
      .slice(0, 1),
  );
  const fields = withHalfOfDay(found, segmented);
  const meeting: MeetingHead = structuredClone(reading.meeting);
  for (const role of meetingFields) {
    const field = fields.find(({ annotation }) => annotation.role === role);
    meeting[role] = field?.value ?? null;
    if (field) meeting.confidence[role] = field.confidence;
    else delete meeting.confidence[role];
    if (field && (field.evidence.length > 0 || field.annotation.source !== 'metadata'))
      meeting.evidence[role] = field.evidence;
    else delete meeting.evidence[role];
  }
  if (fields.some(({ isYearInferred }) => isYearInferred)) meeting.yearInferred = true;
  const typed = fields.filter(({ isTyped }) => isTyped).map(({ annotation }) => annotation.role);
  return {
    meeting: typed.length > 0 ? { ...meeting, typed } : meeting,
    dateAmbiguous: fields.some(({ isAmbiguous }) => isAmbiguous),
    origins: fields.map(({ annotation }) => annotation),
  };
}

/** Null if the span does not parse. */
function fieldOf(
  [annotation, ...earlier]: readonly FieldAnnotation[],
  ruled: FieldAnnotation | undefined,
  reading: RuleReading,
  segmented: Segmented,
): Field | null {
  if (!annotation) return null;
  const { role, source, confidence, values, parsed } = annotation;
  const amended = fieldOf(earlier, ruled, reading, segmented);
  if (values?.value) return typedField(annotation, values.value, amended, segmented);
  const known = amended ?? parsed ?? (ruled && isSameValue(annotation, ruled) ? ruled.parsed : undefined);
  if (known) {
    const keepsRule = source === 'rules' || source === 'profile';
    const evidence = keepsRule
      ? known.evidence
      : known.evidence.map((entry) => ({ ...entry, rule: ruleOf(annotation) }));
    const isAmbiguous = role === 'date' && reading.dateAmbiguous && known.value === reading.meeting.date;
    const isYearInferred = amended?.isYearInferred ?? known.evidence.some(({ rule }) => rule.endsWith(yearInferred));
    return { annotation, value: known.value, evidence, confidence, isAmbiguous, isYearInferred };
  }
  const printed = valueAround(segmented, role, annotation, reading.meeting.date);
  if (!printed?.value) return null;
  const evidence = evidenceOf(segmented.layout, printed, ruleOf(annotation));
  const { value, isAmbiguous = false, isYearInferred = false } = printed;
  return { annotation, value, evidence, confidence, isAmbiguous, isYearInferred };
}

/** The rules settle the century, the order of day and month, and am or pm from the whole document. */
function isSameValue(annotation: FieldAnnotation, ruled: FieldAnnotation): boolean {
  if (sameSpan(annotation, ruled)) return true;
  const evidence = ruled.parsed?.evidence ?? [];
  // Further evidence of a time is the "pm" of the other one.
  const own = annotation.role === 'date' ? evidence : evidence.slice(0, 1);
  return !isTextField(annotation.role) && sharedLength([annotation], own) > 0;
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
  return { annotation, value, evidence, confidence: 1, isTyped: !printed && source === 'correction' };
}

/** "7:40 p.m. … 8:55": a time without am or pm takes that of the other. */
function withHalfOfDay(fields: readonly Field[], segmented: Segmented): readonly Field[] {
  const [start, end] = ['startTime', 'endTime'].map((role) =>
    fields.find(({ annotation }) => annotation.role === role),
  );
  if (!start || !end || (start.annotation.parsed && end.annotation.parsed)) return fields;
  const verdictOf = ({ value, confidence, evidence }: Field): Verdict<string> => ({
    value,
    confidence,
    claims: [{ value, spans: evidence, strength: confidence, rule: '' }],
  });
  const settled = inOneHalfOfDay(segmented, verdictOf(start), verdictOf(end));
  return fields.map((field) => {
    const verdict = field === start ? settled.start : field === end ? settled.end : null;
    if (!verdict || verdict.value === field.value || field.annotation.values) return field;
    const spans = verdict.claims[0]?.spans ?? [];
    const evidence = spans.flatMap((span) => evidenceOf(segmented.layout, span, ruleOf(field.annotation)));
    return { ...field, value: verdict.value, evidence };
  });
}
