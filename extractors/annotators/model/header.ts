// Turns the meeting fields and the attendance of a model's answers into annotations.

import {
  type Annotation,
  type AttendeeAnnotation,
  type MeetingField,
  meetingFields,
} from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { overlap } from '#extractors/annotations/spans.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import type { MinutesFacts } from '#extractors/assemble/facts.ts';
import { currentValue, isTextField, valueAround } from '#extractors/parse/meeting/field-values.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { ModelAnswer } from '#schemas/assist/model.ts';
import { crossesHeading, type Pointers } from './pointers.ts';
import { fromModel } from './source.ts';

export interface PlacedAnswer {
  readonly answer: ModelAnswer;
  readonly pointers: Pointers;
}

/** In characters. Anything longer is a paragraph that the model did not narrow down. */
const maxLength = { name: 80, field: 250 } as const;

/** The first part that has a field wins, but the last for the end time. */
export function fieldAnnotations(parts: readonly PlacedAnswer[], facts: MinutesFacts): Annotation[] {
  return meetingFields.flatMap((field) => {
    const found = parts.flatMap(({ answer: { meeting }, pointers }) => {
      const span = meeting[field] === null ? null : pointers.resolve(meeting[field]);
      return (span && (fieldAt(field, span, facts) ?? pointers.counted(null))) ?? [];
    });
    return found.at(field === 'endTime' ? -1 : 0) ?? [];
  });
}

function fieldAt(role: MeetingField, span: Span, { meeting, segmented }: MinutesFacts): Annotation | null {
  const current = currentValue(meeting, role);
  if (isTextField(role)) {
    if (current && textKey(current.value) === textKey(sliceOf(segmented.layout.text, span)))
      return { ...fromModel(current), role };
    return span.end - span.start <= maxLength.field ? { ...fromModel(span), role } : null;
  }
  // The rules settle the century, the order of day and month, and am or pm from the whole document.
  if (current && overlap(current, span) > 0) return { ...fromModel(current), role };
  const value = valueAround(segmented, role, span, meeting.date);
  return value ? { ...fromModel(value), role } : null;
}

/** One per name. Where the rules have the person, their entry is kept for its party and title. */
export function attendeeAnnotations(parts: readonly PlacedAnswer[], facts: Draft): AttendeeAnnotation[] {
  const known = new Map(facts.attendance.map((person) => [textKey(person.name), person]));
  const people = new Map<string, AttendeeAnnotation>();
  for (const { answer, pointers } of parts)
    for (const { status, role: office, names } of answer.attendance)
      for (const span of names.flatMap((name) => pointers.resolve(name) ?? [])) {
        const name = textKey(sliceOf(facts.segmented.layout.text, span));
        const ruled = known.get(name);
        const origin = ruled && facts.origins.get(ruled.id);
        const place = origin?.role === 'attendee' ? { ...fromModel(origin), entry: origin.entry } : fromModel(span);
        if (name.length > maxLength.name || !/\p{L}/u.test(name) || crossesHeading(span, facts.segmented))
          pointers.counted(null);
        else if (!people.has(name)) people.set(name, { ...place, role: 'attendee', status, office });
      }
  const proxies = parts.flatMap(({ answer, pointers }) =>
    (answer.proxies ?? []).map(({ giver, holder }) => [pointers.resolve(giver), pointers.resolve(holder)]),
  );
  for (const [giver, proxyHolder] of proxies) {
    const name = giver ? textKey(sliceOf(facts.segmented.layout.text, giver)) : '';
    const person = people.get(name);
    if (person && proxyHolder) people.set(name, { ...person, proxyHolder });
  }
  return [...people.values()];
}
