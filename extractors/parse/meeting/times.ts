// Parses the times of day in a span, and completes one that is printed without am or pm.

import { dayPartOf, dayPartWithin, inDayPart, oldTimes } from '#extractors/languages/dates/old-times.ts';
import { spelledTimes } from '#extractors/languages/dates/spelled-times.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { findTimes, parseTime } from '#extractors/text/times.ts';
import { headDatesIn } from './printed-dates.ts';
import { meetingThresholds as t } from './thresholds.ts';

export interface ClockTime {
  readonly span: Span;
  readonly value: string;
}

/** The first span is the time. A further one is where its half of the day is printed. */
export interface CitedTime {
  readonly value: string;
  readonly spans: readonly Span[];
}

/** Times of day in a span, ranges and "kl. 19" included, parts of dates left out. */
export function clockTimesIn(segmented: Segmented, span: Span): ClockTime[] {
  const folded = segmented.folded
    .slice(span.start, span.end)
    .replaceAll(/(?<=[:.]\d{2}(?:\s?[ap]\.?m\.?)?\s?)-(?=\s?\d{1,2}(?:[:.]\d{2}|\s?[ap]\.?m)(?!\d))/gu, ' ');
  const isDay = (time: ClockTime, all: readonly ClockTime[]) => all.length > 1 && isDayAndMonth(segmented, time.span);
  const spelled = spelledTimes(folded, segmented.lexicon.language.general, segmented.lexicon.numbers);
  const times = [
    ...findTimes(folded),
    ...labelledTimes(segmented, folded),
    ...spelled,
    ...oldTimes(folded, segmented.lexicon),
  ];
  if (times.length === 0) return [];
  const dates = headDatesIn(segmented, span, false);
  const found = times
    .map((time) => ({ span: { start: span.start + time.start, end: span.start + time.end }, value: time.value }))
    .filter((time) => !dates.some((date) => date.span.start < time.span.end && time.span.start < date.span.end))
    .sort((a, b) => a.span.start - b.span.start || b.span.end - a.span.end);
  const apart = found.filter((time, i) => !found.some((other, k) => k < i && other.span.end > time.span.start));
  return apart.filter((time) => !isDay(time, apart)).map((time) => withDayPart(segmented, time));
}

/** Applies "in the evening" and the like. Without such words, an hour at which no meeting is held is in the afternoon. */
function withDayPart(segmented: Segmented, time: ClockTime): ClockTime {
  const { folded, lexicon } = segmented;
  if (amOrPm(segmented, time.span) || folded[time.span.start] === '0') return time;
  const part = dayPartOf(folded, time.span, lexicon);
  if (!part) return time.value < t.earliestTime ? { ...time, value: inDayPart(time.value, 'afternoon') } : time;
  return { span: { ...time.span, end: Math.max(time.span.end, part.end) }, value: inDayPart(time.value, part.part) };
}

/** `Tirsdag 07.03 kl. 19.30`: behind a weekday, with a time of its own behind it, stand day and month. */
function isDayAndMonth({ folded, lexicon }: Segmented, { start, end }: Span): boolean {
  const [, day, month] = /^(\d{1,2})\.(\d{1,2})$/u.exec(folded.slice(start, end)) ?? [];
  const word = /(\p{L}{2,14})\.?,?\s(?:\p{L}{1,3}\.?\s)?$/u.exec(folded.slice(Math.max(0, start - 22), start))?.[1];
  const weekday = word !== undefined && meetingMatchers(lexicon).weekdays.has(word);
  return weekday && Number(day) >= 1 && Number(day) <= 31 && Number(month) >= 1 && Number(month) <= 12;
}

/** `kl. 19`: a bare hour behind the word for a clock. */
function labelledTimes({ lexicon }: Segmented, folded: string): { start: number; end: number; value: string }[] {
  return findPhrases(meetingMatchers(lexicon).clocks, folded).flatMap(({ slots }) => {
    const slot = slots.time;
    const value = slot ? parseTime(folded.slice(slot.start, slot.end)) : null;
    return slot && value !== null ? [{ ...slot, value }] : [];
  });
}

export function inOneHalfOfDay(
  segmented: Segmented,
  start: CitedTime,
  end: CitedTime,
): Record<'start' | 'end', CitedTime> {
  const later = sameHalf(segmented, start, end);
  return { start: later === end ? eveningStart(segmented, start, end) : start, end: later };
}

const hourOf = ({ value }: CitedTime): number => Number(value.slice(0, 2));
const twelveHoursAfter = (time: CitedTime): string => `${hourOf(time) + 12}${time.value.slice(2)}`;

/** `7:32` … `9:48 P.M.`: a start without its half of the day, too long before the end for one meeting, lies in the end's. */
function eveningStart(segmented: Segmented, start: CitedTime, end: CitedTime): CitedTime {
  const [value, half] = [twelveHoursAfter(start), halfOfDay(segmented, end)];
  if (!half || halfOfDay(segmented, start) || hourOf(start) === 0 || value >= end.value) return start;
  return hourOf(end) - hourOf(start) > t.longestHours ? { value, spans: [...start.spans, half] } : start;
}

/** `7:40 p.m.` … `8:55`: an end without its half of the day lies in the start's, whose words are part of its evidence. */
function sameHalf(segmented: Segmented, start: CitedTime, end: CitedTime): CitedTime {
  const [value, half] = [twelveHoursAfter(end), halfOfDay(segmented, start)];
  if (halfOfDay(segmented, end) || end.value >= start.value || hourOf(end) >= 12) return end;
  if (value <= start.value || !(half || isOnTwelveHourClock(segmented, start))) return end;
  return { value, spans: half ? [...end.spans, half] : end.spans };
}

/** `4:30` for 16:30. */
function isOnTwelveHourClock({ folded }: Segmented, time: CitedTime): boolean {
  const { start = 0, end = 0 } = time.spans[0] ?? {};
  return Number.parseInt(folded.slice(start, end), 10) + 12 === hourOf(time);
}

/** Where the half of the day of a time is printed. */
function halfOfDay(segmented: Segmented, { spans: [span] }: CitedTime): Span | null {
  if (!span) return null;
  const { folded, lexicon } = segmented;
  const part = amOrPm(segmented, span) ?? dayPartWithin(folded, span, lexicon) ?? dayPartOf(folded, span, lexicon);
  return part && { start: part.start, end: part.end };
}

function amOrPm({ folded }: Segmented, span: Span): Span | null {
  const letters = /[ap]\.?\s?m\.?$/u.exec(folded.slice(span.start, span.end));
  return letters && { start: span.start + letters.index, end: span.end };
}
