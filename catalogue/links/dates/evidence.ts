// Stores what each document says about its date, for those whose date is missing, incomplete or contradicted.

import type { DatabaseSync } from 'node:sqlite';
import { dateSourceOf } from '#catalogue/rows/meeting-rows.ts';
import { placeOf } from '#catalogue/rows/places.ts';
import type { PassageRow } from '#catalogue/tables/items.ts';
import { findDates, isoDate, weekdayOf } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import { isConfirmed } from '#schemas/confirmation.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { calendarFor, weekdaysFor } from './calendars.ts';
import { covers, type NamedDate, readFileName } from './file-names.ts';
import type { Member } from './series.ts';

/** `agreed_orders` lists the readings of the name that fit the record's date; it is null if either has no date. */
export const dateDefinitions: readonly string[] = [
  `CREATE TABLE link_dates (meeting TEXT PRIMARY KEY REFERENCES meetings(id) ON DELETE CASCADE, series TEXT NOT NULL,
    path TEXT NOT NULL, agreed_orders TEXT, doubt TEXT) STRICT`,
  'CREATE INDEX link_dates_series ON link_dates(series)',
  'CREATE INDEX link_dates_doubted ON link_dates(series) WHERE doubt NOT NULL',
];

export interface PrintedDay {
  readonly day: number;
  readonly month: number;
  readonly year: number | null;
  readonly twoDigitYear?: boolean | undefined;
  /** 0 for Sunday. */
  readonly weekday: number | null;
}

export interface Doubt {
  /** As in the record. */
  readonly date: string | null;
  readonly isYearInferred: boolean;
  readonly confidence: number | null;
  readonly page: number | null;
  /** The dates near the top of the document, in order. */
  readonly printed: readonly PrintedDay[];
  /** The dates of the page header or footer, if the record's is not among them. */
  readonly inMargins: readonly string[];
  readonly named: readonly NamedDate[];
  /** A year, month or interval from metadata. */
  readonly period: string | null;
  /** The day on which the PDF was made. */
  readonly created: string | null;
}

/** Characters from the top in which the date of the meeting is looked for. */
const headLength = 1_000;
/** Characters before a date that may hold its weekday. */
const weekdayReach = 24;
/** Characters on either side of a mask in which the rest of a date may lie. */
const dateReach = 32;

interface DateEvidence {
  /** Equal for the files whose names follow one pattern. */
  readonly series: string;
  /** It orders the series, and is not public. */
  readonly path: string;
  readonly agreedOrders: string | null;
  readonly doubt: Doubt | null;
}

/** What the record, which may be a public view, does not show. */
interface Context {
  readonly passages: readonly PassageRow[];
  readonly text?: string | null | undefined;
  readonly isReviewed: boolean;
  /** The name of its file. */
  readonly storedName?: string | undefined;
  /** From `masksDate`. */
  readonly isDateMasked?: boolean | undefined;
}

export function dateEvidenceWriter(db: DatabaseSync): (record: MinutesRecord, context: Context) => void {
  const insert = db.prepare('INSERT INTO link_dates VALUES (?, ?, ?, ?, ?)');
  return (record, context) => {
    const found = dateEvidenceOf(record, context);
    if (found)
      insert.run(record.id, found.series, found.path, found.agreedOrders, found.doubt && JSON.stringify(found.doubt));
  };
}

function dateEvidenceOf(record: MinutesRecord, context: Context): DateEvidence | null {
  const { file, language, meeting, documentKind } = record;
  // The meetings of a volume are dated together, when it is split.
  if (file.part || documentKind === 'other') return null;
  const path = (!context.isDateMasked && context.storedName) || (file.path ?? file.name);
  const { pattern, readings } = readFileName(path, language);
  const agreed = readings.filter((reading) => meeting.date !== null && covers(reading, meeting.date));
  const agreedOrders = meeting.date === null || readings.length === 0 ? null : agreed.map(({ order }) => order).join();
  const doubt = context.isDateMasked ? null : doubtOf(record, context, readings, agreedOrders === '');
  return { series: `${language} ${pattern}`, path, agreedOrders, doubt };
}

/**
 * True if a mask hides any date of a document, or a part of one. Its public date is then never repaired, because its
 * file's name and its series could give the hidden one away. `text` is its canonical text.
 */
export function masksDate(stored: MinutesRecord, view: MinutesRecord, text: string | null): boolean {
  const { meeting, language, review } = stored;
  const { masks = [], maskedQuotes = [], maskedAreas = [] } = review ?? {};
  if (meeting.date !== view.meeting.date || maskedAreas.length > 0 || (text === null && masks.length > 0)) return true;
  const isDate = (quote: string): boolean =>
    printedDays(quote, language).length + readFileName(`${quote}.pdf`, language).readings.length > 0;
  const cutsDate = ({ start, end }: Span): boolean => {
    const part = (from: number, to: number): string => text?.slice(Math.max(0, from), to) ?? '';
    const [before, hidden, after] = [part(start - dateReach, start), part(start, end), part(end, end + dateReach)];
    const daysWith = (middle: string): string => JSON.stringify(printedDays(before + middle + after, language));
    return isDate(hidden) || daysWith(hidden) !== daysWith('█');
  };
  return maskedQuotes.some(isDate) || masks.some(cutsDate);
}

/** Null if nothing speaks against the record's date, or a person has settled it. */
function doubtOf(
  record: MinutesRecord,
  { passages, text, isReviewed }: Context,
  named: readonly NamedDate[],
  hasOtherName: boolean,
): Doubt | null {
  const { meeting, language, supplied, file } = record;
  const { date, previousMeeting, yearInferred = false } = meeting;
  if (date !== null && (dateSourceOf(record) !== 'document' || isReviewed)) return null;
  const margins = text?.split('\f')[1] ?? '';
  const head = passages.flatMap(({ text, text_start: start }) => (start < headLength ? text : []));
  const all = printedDays([meeting.title ?? '', ...head].join('\n').slice(0, headLength), language);
  const hasOtherWeekday = all.some((each) => date !== null && isDayOf(each, date) && !fitsWeekday(each, date));
  const isTooEarly = date !== null && previousMeeting !== null && previousMeeting >= date;
  const running = printedDays(margins.slice(0, headLength), language).flatMap(
    ({ year, month, day }) => (year !== null && isoDate(year, month, day)) || [],
  );
  const inMargins = date === null || running.includes(date) ? [] : [...new Set(running)];
  const isContradicted =
    hasOtherName ||
    hasOtherWeekday ||
    isTooEarly ||
    otherYears(all, date, { previous: previousMeeting, next: meeting.nextMeeting }).length > 0 ||
    inMargins.some((iso) => isOtherYear(iso, date));
  if (date !== null && !yearInferred && !isContradicted) return null;
  // A reviewer may have deleted a printed date.
  const isCorrected = date === null && isConfirmed(meeting, ['date']);
  return {
    date,
    isYearInferred: yearInferred,
    confidence: meeting.confidence.date ?? null,
    page: placeOf(meeting.evidence.date ?? []).page,
    printed: isCorrected ? all.filter(({ year }) => year === null) : all,
    inMargins,
    named: isCorrected && all.some(({ year }) => year !== null) ? [] : named,
    period: supplied?.date ?? null,
    created: file.createdAt?.slice(0, 10) ?? null,
  };
}

/** Includes `5/4` without a year. Where day and month may be swapped, both readings are given. */
function printedDays(text: string, language: string): PrintedDay[] {
  const [folded, calendar] = [fold(text), calendarFor(language)];
  const slashed = [...folded.matchAll(/(?<![\d./:-])(\d{1,2})\/(\d{1,2})(?![\d/-]|\.\d)/gu)].map(
    ({ 1: day, 2: month, index: start }) => ({
      start,
      day: Number(day),
      month: Number(month),
      year: null,
      twoDigitYear: undefined,
      ambiguous: calendar.order === null,
    }),
  );
  return [...findDates(folded, calendar), ...slashed]
    .sort((one, other) => one.start - other.start)
    .flatMap(({ start, day, month, year, twoDigitYear, ambiguous }) => {
      const before = folded.slice(Math.max(0, start - weekdayReach), start);
      const index = weekdaysFor(language).findIndex((name) => before.includes(name));
      const weekday = index < 0 ? null : index;
      const own = { day, month, year, twoDigitYear, weekday };
      return [own, ...(ambiguous ? [{ ...own, day: month, month: day }] : [])];
    })
    .filter(({ day, month }) => month >= 1 && month <= 12 && day >= 1 && day <= 31);
}

export function isDayOf({ day, month }: PrintedDay, iso: string): boolean {
  return month === Number(iso.slice(5, 7)) && day === Number(iso.slice(8));
}

/** True if no weekday is printed. */
export function fitsWeekday({ weekday }: PrintedDay, iso: string): boolean {
  return weekday === null || weekday === weekdayOf(iso);
}

/** The printed dates that differ only in their year. An annual meeting may have the day of the one before or after it. */
export function otherYears(
  printed: readonly PrintedDay[],
  date: string | null,
  { previous, next }: Pick<Member, 'previous' | 'next'>,
): string[] {
  return printed
    .flatMap(
      ({ year, month, day, twoDigitYear }) => (year !== null && !twoDigitYear && isoDate(year, month, day)) || [],
    )
    .filter((iso) => isOtherYear(iso, date) && iso !== previous && iso !== next);
}

/** The same day of another year. */
export function isOtherYear(iso: string, other: string | null): boolean {
  return iso !== other && iso.slice(4) === other?.slice(4);
}
