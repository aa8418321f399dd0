// Finds the labelled meeting fields and attendees.
import {
  type Annotation,
  type AttendeeAnnotation,
  type MeetingField,
  meetingFields,
  rejectOthers,
} from '#extractors/annotations/annotation.ts';
import { findQuote, tokensOf } from '#extractors/annotations/quotes.ts';
import { factSpan } from '#extractors/annotations/spans.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { currentValue, isTextField, valuesIn } from '#extractors/parse/meeting/field-values.ts';
import type { Span } from '#extractors/text/span.ts';
import type { GoldMeeting, GoldPerson } from '#schemas/learning/gold.ts';
import { pairUp } from '../pairing.ts';
import { samePerson } from '../person.ts';
import { sameWords } from '../wording.ts';
import { bestOf, labelledSpan, alignmentThresholds as t } from './candidates.ts';

/** Characters within which names count as neighbours in one list. */
const listReach = 300;

/** A name is mentioned often. Its place in the attendance is near other attendees, and early. */
const weights = { text: 10, neighbours: 1, late: -1.5 } as const;

export function alignFields(gold: GoldMeeting, facts: MinutesFacts): Annotation[] {
  return meetingFields.flatMap((field) => {
    const value = gold[field];
    if (value === undefined) return [];
    if (value === null) return [rejectOthers(field, 'correction')];
    const span = fieldSpan(field, value, facts);
    return span ? [{ ...labelledSpan(span), role: field }] : [];
  });
}

function fieldSpan(field: MeetingField, value: string, { meeting, segmented }: MinutesFacts): Span | undefined {
  const { layout } = segmented;
  const current = currentValue(meeting, field);
  if (current && sameWords(current.value, value)) return current;
  if (isTextField(field))
    return bestOf(findQuote(tokensOf(layout), value, t.quote).map((span) => ({ ...span, score: span.similarity })));
  return valuesIn(segmented, field, { start: 0, end: layout.text.length }).find((each) => each.value === value);
}

export function alignAttendees(people: readonly GoldPerson[], facts: MinutesFacts): AttendeeAnnotation[] {
  const { layout } = facts.segmented;
  const { pairs, missed } = pairUp(people, facts.attendance, (gold, got) => samePerson(gold.name, got.name));
  const found = pairs.map(({ gold, got }) => attendeeAt(gold, factSpan(got)));
  const mentions = missed.map(({ name }) => findQuote(tokensOf(layout), name, t.quote));
  const everyone: Span[][] = [...found.map((span) => [span]), ...mentions];
  for (const [i, person] of missed.entries()) {
    const ranked = (mentions[i] ?? []).map((span) => {
      const near = everyone.filter((spans) => spans.some(({ start }) => Math.abs(start - span.start) < listReach));
      const score =
        weights.text * span.similarity +
        weights.neighbours * Math.log(near.length) +
        (weights.late * span.start) / layout.text.length;
      return { ...span, score };
    });
    const best = bestOf(ranked, found.slice(pairs.length));
    if (best) found.push(attendeeAt(person, best));
  }
  return found;
}

function attendeeAt({ status, role }: GoldPerson, span: Span): AttendeeAnnotation {
  return { ...labelledSpan(span), role: 'attendee', status, office: role };
}
