// Parses the values of the meeting's header fields.

import type { MeetingField } from '#extractors/annotations/annotation.ts';
import { hull, overlap, withinLine } from '#extractors/annotations/spans.ts';
import { findAllDates } from '#extractors/languages/dates/old-dates.ts';
import { spelledTimes } from '#extractors/languages/dates/spelled-times.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isoDate } from '#extractors/text/dates.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { findTimes, type PrintedTime } from '#extractors/text/times.ts';
import type { Meeting } from '#schemas/record.ts';
import { isGuessedAhead } from './century.ts';
import { headDatesIn } from './printed-dates.ts';
import { clockTimesIn } from './times.ts';

/** Characters around a date or time that may be needed to parse it, such as a year in words or "in the evening". */
const valueContext = { date: 120, time: 30 } as const;

export interface FieldValue extends Span {
  readonly value: string;
  /** Of "12–16 December", the first day and the month. */
  readonly printed?: readonly Span[];
  /** Day and month could be the other way round. */
  readonly isAmbiguous?: boolean;
  readonly isYearInferred?: boolean;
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
export function valuesIn(segmented: Segmented, field: MeetingField, span: Span): FieldValue[] {
  const { layout, folded, lexicon } = segmented;
  if (isTextField(field)) return [{ start: span.start, end: span.end, value: sliceOf(layout.text, span) }];
  const text = folded.slice(span.start, span.end);
  const found =
    field === 'date'
      ? findAllDates(text, lexicon).map((date) => ({
          ...date,
          value: date.ambiguous || isGuessedAhead(segmented, date) ? null : date.iso,
        }))
      : [...findTimes(text), ...spelledTimes(text, lexicon.language.general, lexicon.numbers), ...bareTime(text)];
  return found.flatMap(({ start, end, value }) =>
    value === null ? [] : [{ start: span.start + start, end: span.start + end, value }],
  );
}

/** `1900` is a time only where a source points at it. */
function bareTime(text: string): PrintedTime[] {
  const [, hour, minute] = /^([01]\d|2[0-3])([0-5]\d)$/u.exec(text) ?? [];
  return hour ? [{ start: 0, end: text.length, value: `${hour}:${minute}` }] : [];
}

/** The value that a span points at, read with the words around it. A date without a year takes that of `knownDate`. */
export function valueAround(
  segmented: Segmented,
  field: MeetingField,
  span: Span,
  knownDate: string | null,
): FieldValue | undefined {
  const around = withinLine(segmented.layout.text, span, valueContext[field === 'date' ? 'date' : 'time']);
  const found = isTextField(field)
    ? []
    : field === 'date'
      ? datesIn(segmented, around, knownDate)
      : clockTimesIn(segmented, around).map(({ span: printed, value }) => ({ ...printed, value }));
  const pointed = found.filter((each) => overlap(each, span) > 0);
  return (pointed.length > 0 ? pointed : valuesIn(segmented, field, span)).at(field === 'endTime' ? -1 : 0);
}

function datesIn(segmented: Segmented, span: Span, knownDate: string | null): FieldValue[] {
  return headDatesIn(segmented, span, true).flatMap(({ printed, iso, month, day, ambiguous }) => {
    const value = iso ?? (knownDate && isoDate(Number(knownDate.slice(0, 4)), month, day));
    return value ? [{ ...hull(printed), printed, value, isAmbiguous: ambiguous, isYearInferred: iso === null }] : [];
  });
}
