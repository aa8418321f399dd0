// Chooses the attendees and the fields of the meeting.
import { type AttendeeAnnotation, type FieldAnnotation, meetingFields } from '../../../annotations/annotation.ts';
import { textKey } from '../../../annotations/quotes.ts';
import { isTextField, valueAround } from '../../../assemble/field-values.ts';
import { sliceOf } from '../../../text/span.ts';
import { attributes } from '../labels.ts';
import { bestValue, type Candidate } from './candidates.ts';
import { acceptedOnce, sourced, type Tagging } from './choice.ts';
import { tune } from './settings.ts';

export function attendeesOf(tagging: Tagging): AttendeeAnnotation[] {
  const { text, bodyEnd } = tagging.rules.segmented.layout;
  const people = acceptedOnce(tagging, 'attendee')
    .filter(({ start, end }) => end <= bodyEnd && /\p{L}/u.test(text.slice(start, end)))
    .map((candidate) => ({ candidate, words: textKey(sliceOf(text, candidate)).split(' ') }));
  const byWord = Map.groupBy(
    people.flatMap(({ words }) => words.map((word) => ({ word, words }))),
    ({ word }) => word,
  );
  // "Holm" after "Ann Holm" is the same person, unless the rules list both.
  const isShortForm = ({ candidate, words }: (typeof people)[number]): boolean =>
    tune.subset > 0 &&
    !candidate.verdict &&
    (byWord.get(words[0] ?? '') ?? []).some(
      (other) => other.words.length > words.length && words.every((word) => other.words.includes(word)),
    );
  return people
    .filter((person) => !isShortForm(person))
    .map(({ candidate }) => ({
      ...sourced(candidate),
      role: 'attendee',
      status: bestValue(attributes.status.values, candidate.values.status).value ?? 'unknown',
      office: bestValue(attributes.office.values, candidate.values.office).value ?? 'unknown',
    }));
}

export function fieldsOf(tagging: Tagging): FieldAnnotation[] {
  const { segmented, meeting } = tagging.rules;
  return meetingFields.flatMap((role) => {
    const hasValue = (candidate: Candidate): boolean =>
      isTextField(role) ||
      candidate.verdict !== undefined ||
      valueAround(segmented, role, candidate, meeting.date) !== undefined;
    const best = acceptedOnce(tagging, role)
      .sort((a, b) => b.probability - a.probability)
      .find(hasValue);
    return best ? [{ ...sourced(best, isTextField(role) ? undefined : best.verdict?.entry), role }] : [];
  });
}
