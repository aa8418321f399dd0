// Chooses the attendees and the fields of the meeting.
import { type AttendeeAnnotation, type FieldAnnotation, meetingFields } from '../../../annotations/annotation.ts';
import { textKey } from '../../../annotations/quotes.ts';
import { withinLine } from '../../../annotations/spans.ts';
import { isTextField, valueAround, valuesIn } from '../../../parse/meeting/field-values.ts';
import { meetingMatchers } from '../../../parse/meeting/matchers.ts';
import type { Segmented } from '../../../segment/model.ts';
import { hasPhrase } from '../../../text/phrases/matcher.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { attributes } from '../labels.ts';
import { bestValue, type Candidate } from './candidates.ts';
import { acceptedOnce, sourced, type Tagging } from './choice.ts';

/** Characters before a date in which it may be given to another meeting. */
const labelReach = 40;

export function attendeesOf(tagging: Tagging): AttendeeAnnotation[] {
  const { text, bodyEnd } = tagging.rules.segmented.layout;
  const names = acceptedOnce(tagging, 'attendee').filter(
    ({ start, end }) => end <= bodyEnd && isLegible(text.slice(start, end), text.slice(end, end + 2)),
  );
  const wordsOf = (name: Span): string[] => textKey(sliceOf(text, name)).split(' ');
  const byWord = Map.groupBy(
    names.map(wordsOf).flatMap((words) => words.map((word) => ({ word, words }))),
    ({ word }) => word,
  );
  // "Holm" after "Ann Holm" is the same person.
  const isShortForm = (words: readonly string[]): boolean =>
    (byWord.get(words[0] ?? '') ?? []).some(
      (other) => other.words.length > words.length && words.every((word) => other.words.includes(word)),
    );
  return [...Map.groupBy(names, (name) => name.verdict ?? name).values()].flatMap((same) => {
    // The name parser knows where a name ends, unless it has taken two people for one.
    const isSeveral =
      same.length > 1 && same.every((name) => /^\p{Lu}\S{0,40} \p{Lu}\S{0,40}$/u.test(sliceOf(text, name)));
    const [best] = same.toSorted((a, b) => b.probability - a.probability);
    if (best?.verdict && !isSeveral && (wordsOf(best.verdict).length > 1 || wordsOf(best).length === 1))
      return [attendeeAt(best, best.verdict.entry)];
    return same
      .filter((name) => name.verdict || !isShortForm(wordsOf(name)))
      .map((name) => attendeeAt(name, wholeWords(name, text)));
  });
}

/** "Karl D?hl" is left out, and the rules report it as an entry that could not be read. */
function isLegible(name: string, after: string): boolean {
  return /\p{L}/u.test(name) && !/\p{L}[?#\uFFFD]\p{L}/u.test(name + after);
}

function attendeeAt(name: Candidate, span: Span): AttendeeAnnotation {
  return {
    ...sourced(name, span),
    role: 'attendee',
    status: bestValue(attributes.status.values, name.values.status).value ?? 'unknown',
    office: bestValue(attributes.office.values, name.values.office).value ?? 'unknown',
  };
}

/** Extends a span over the rest of a hyphenated word at either end. */
function wholeWords({ start, end }: Span, text: string): Span {
  const before = /\p{L}{1,30}[-'’]$/u.exec(text.slice(Math.max(0, start - 31), start))?.[0] ?? '';
  const after = /^(?:[-'’]\p{Lu}\p{L}{1,30}){1,3}/u.exec(text.slice(end, end + 96))?.[0] ?? '';
  return { start: start - before.length, end: end + after.length };
}

/** "Next meeting on 5 April" ends the minutes, where the date of old ones stands too. */
function isOtherMeeting(date: Span, { layout, folded, lexicon }: Segmented): boolean {
  const line = withinLine(layout.text, date, labelReach);
  return hasPhrase(meetingMatchers(lexicon).next, folded.slice(line.start, date.start));
}

export function fieldsOf(tagging: Tagging): FieldAnnotation[] {
  const { segmented, reading } = tagging.rules;
  return meetingFields.flatMap((role) => {
    const hasValue = (candidate: Candidate): boolean => {
      if (candidate.verdict) return true;
      if (role === 'date' && isOtherMeeting(candidate, segmented)) return false;
      if (role === 'number') return valuesIn(segmented, 'date', candidate).length === 0;
      return isTextField(role) || valueAround(segmented, role, candidate, reading.context.meetingDate) !== undefined;
    };
    const best = acceptedOnce(tagging, role)
      .sort((a, b) => b.probability - a.probability)
      .find(hasValue);
    return best ? [{ ...sourced(best, isTextField(role) ? undefined : best.verdict?.entry), role }] : [];
  });
}
