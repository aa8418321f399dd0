// Text of the head → the dates printed in it, short forms and dates without a year included.
//
//   onsdag den 27. august 2025  ·  12 – 15 September 1995  ·  090901  ·  28/2 2022  ·  tirsdag 9. februar

import { findAllDates } from '#extractors/languages/dates/old-dates.ts';
import { shortDates, weekdayBefore } from '#extractors/languages/dates/short-dates.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isoDate, type PrintedDate } from '#extractors/text/dates.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, spanKey } from '#extractors/text/span.ts';
import { resolvedYear } from './century.ts';

export interface HeadDate {
  readonly span: Span;
  /** What is printed of this day: of `12 - 15 September` the words `12` and `September`. */
  readonly printed: readonly Span[];
  /** Null where the year is not printed with it. */
  readonly iso: string | null;
  readonly month: number;
  readonly day: number;
  /** Printed day of the week, 0 (Sunday) … 6. */
  readonly weekday: number | null;
  /** Day and month could be the other way round. */
  readonly ambiguous: boolean;
  /** Written in a short form that elsewhere is an ordinary number: only believed in titles. */
  readonly short: boolean;
}

const known = new WeakMap<Segmented, Map<number, readonly HeadDate[]>>();

/** Given a span of the text, returns the dates printed in it; `short` forms only where they are asked for. */
export function headDatesIn(segmented: Segmented, span: Span, short: boolean): readonly HeadDate[] {
  const kept = known.getOrInsertComputed(segmented, () => new Map<number, readonly HeadDate[]>());
  const key = 2 * spanKey(span) + Number(short);
  return kept.getOrInsertComputed(key, () => findHeadDates(segmented, span, short));
}

function findHeadDates(segmented: Segmented, span: Span, short: boolean): readonly HeadDate[] {
  const { lexicon } = segmented;
  const folded = withDigits(segmented, span);
  const plain = findAllDates(folded, lexicon).map((date) => ({
    ...date,
    short: false,
  }));
  const brief =
    short && /\d/u.test(folded)
      ? shortDates(folded, lexicon).filter((date) => !plain.some((other) => overlaps(other, date)))
      : [];
  return [...plain, ...brief]
    .sort((a, b) => a.start - b.start)
    .map((date) => headDateOf(segmented, span.start, folded, date));
}

/** "2O23", "l987", "1O May": the folded text, with digits where a typist used the letters that look like them. */
function withDigits({ folded, layout }: Segmented, { start, end }: Span): string {
  return folded
    .slice(start, end)
    .replaceAll(/(?<![\p{L}\d])(?=[oli]{0,3}\d)[\doli]{2,4}(?![\p{L}\d])/gu, (word, at) => {
      const digits = word.replaceAll('o', '0').replaceAll(/[li]/gu, '1');
      // "1o" is an ordinal.
      const isDay = word.length === 2 && layout.text[start + at + 1] !== 'o';
      return isDay || /^(?:1[89]|20)\d\d$/u.test(digits) ? digits : word;
    });
}

function headDateOf(
  segmented: Segmented,
  offset: number,
  folded: string,
  date: PrintedDate & { short: boolean },
): HeadDate {
  const turned = date.ambiguous && monthsFirst(segmented) ? turnedDate(date) : date;
  const first = firstOfRange(folded, turned, segmented);
  const year = turned.year === null ? yearBehindRange(folded, turned) : null;
  const parts = [...(first?.parts ?? [turned]), ...(year ? [year.part] : [])];
  const day = first?.day ?? turned.day;
  const weekday = weekdayBefore(folded, turned.start, segmented.lexicon);
  const known = resolvedYear(segmented, turned, weekday) ?? year?.year ?? null;
  return {
    span: { start: offset + turned.start, end: offset + (year?.part.end ?? turned.end) },
    printed: parts.map(({ start, end }) => ({ start: offset + start, end: offset + end })),
    iso: known === null ? null : isoDate(known, turned.month, day),
    month: turned.month,
    day,
    weekday,
    ambiguous: turned.ambiguous,
    short: date.short,
  };
}

/** A day and the word after it. A number after "#" is that of the meeting. */
const rangeStart =
  /(?<![\d.:/]|[#§№º°] ?)(\d{1,2})(\p{L}{2}|\.)?\s{0,2}(-|&|[\p{L}/]{1,7}(?!\p{L}))\s{0,2}(?:\p{L}{2,4}\s)?$/u;

/** `12 - 15 September`: the meeting's day is the first. In `Meeting 12 on 15 September`, nothing joins two days. */
function firstOfRange(
  folded: string,
  date: PrintedDate,
  { lexicon }: Segmented,
): { day: number; parts: Span[] } | null {
  const from = Math.max(0, date.start - 30);
  const before = rangeStart.exec(folded.slice(from, date.start));
  const last = /^\d{1,2}(?!\d)(\p{L}{2}(?!\p{L})|\.)?[\s.-]{0,3}/u.exec(folded.slice(date.start, date.end));
  const day = Number(before?.[1] ?? 0);
  if (!before?.[1] || !last || day < 1 || day >= date.day || date.day - day > 7) return null;
  const { general, meeting } = lexicon.language;
  if (!['-', '&', '/', ...general.and, ...meeting.dayRanges].includes(before[3] ?? '')) return null;
  // In `Meeting 3 - 8th May`, only the second number is written as a day.
  if (last[1] && !before[2] && /\s-/u.test(before[0]) && date.day - day > 1) return null;
  const start = from + before.index;
  // `Meeting no. 14 - 15 May`
  const numbers = folded.endsWith('. ', start) ? findPhrases(meetingMatchers(lexicon).numbers, folded) : [];
  if (numbers.some(({ slots }) => slots.number?.start === start)) return null;
  return {
    day,
    parts: [
      { start, end: start + before[1].length },
      { start: date.start + last[0].length, end: date.end },
    ],
  };
}

/** `June 10-11, 2013`, `10. og 11. juni 2013`: the year stands behind the last day. */
function yearBehindRange(folded: string, date: PrintedDate): { year: number; part: Span } | null {
  const behind =
    /^\s{0,2}(?:-|&|\p{L}{2,3})\s{0,2}(?:\p{L}{3,9}\s)?\d{1,2}(?:\p{L}{2})?,?\s{1,2}((?:1[89]|20)\d{2})(?!\d)/u.exec(
      folded.slice(date.end, date.end + 30),
    );
  if (!behind?.[1]) return null;
  const end = date.end + behind[0].length;
  return { year: Number(behind[1]), part: { start: end - behind[1].length, end } };
}

/** Paper of American size, or a date of this document that can only be read so, says that the month is printed first. */
const monthsFirst = memoised(({ folded, layout }: Segmented): boolean => {
  let [days, months] = [0, 0];
  for (const [, first, second] of folded
    .slice(0, 200_000)
    .matchAll(/(?<![\d/])(\d{1,2})\/(\d{1,2})\/(?:\d{2}|\d{4})(?![\d/])/gu)) {
    if (Number(first) > 12) days++;
    if (Number(second) > 12) months++;
  }
  if (days !== months) return months > days;
  const page = layout.pages[0];
  return page !== undefined && Math.abs(Math.min(page.width, page.height) - 612) < 4;
});

function turnedDate<T extends PrintedDate>(date: T): T {
  return { ...date, day: date.month, month: date.day };
}
