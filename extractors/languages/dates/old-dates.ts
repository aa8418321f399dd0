// Finds the date forms of older minutes.
//
//   Aar 1893 Lørdag d. 4' Marts   ·   the fourteenth day of March, A.D. 1893   ·   14. III. 1893   ·   d. 5/4 -45

import { findDates, fullYear, isoDate, type OrdinalDays, type PrintedDate } from '#extractors/text/dates.ts';
import { romanValue } from '#extractors/text/roman-numerals.ts';
import { overlaps } from '#extractors/text/span.ts';
import { type Lexicon, perLexicon } from '../lexicon.ts';
import { anyOf, compoundNumbersOf } from './compound-numbers.ts';
import { findMonths, type MonthName } from './old-months.ts';
import { ordinalDaysOf } from './ordinal-days.ts';

type DayAndMonth = Pick<PrintedDate, 'start' | 'end' | 'day' | 'month'>;

interface Patterns {
  readonly days: OrdinalDays;
  readonly dayBefore: RegExp;
  readonly dayAfter: RegExp;
  readonly yearBefore: RegExp;
  readonly yearAfter: RegExp;
  /** "den", "le" or a weekday, after which a number is a day. */
  readonly introduction: RegExp;
}

/** Characters beside a month in which its day and year are looked for. */
const reach = 130;

const patternsOf = perLexicon((lexicon): Patterns => {
  const { historical, code } = lexicon.language;
  const days = ordinalDaysOf(lexicon.language);
  const format = new Intl.DateTimeFormat(code, { weekday: 'long', timeZone: 'UTC' });
  const weekdays = [1, 2, 3, 4, 5, 6, 7].map((day) => format.format(Date.UTC(2001, 0, day)).toLowerCase());
  const weekday = `${anyOf(weekdays)}[a-z]{0,2}`;
  const number = compoundNumbersOf(lexicon).pattern;
  const filler = anyOf([...historical.dateFillers, ...historical.beforeDay]);
  const gap = String.raw`(?:[\s,]{1,4}(?:${filler}|${weekday})){0,10}(?:[\s,]{1,4}|(?<=\.))`;
  // Only the Romance languages name a day by its cardinal number.
  const spelledDay = days.pattern + (lexicon.calendar.numbers ? `|${number}` : '');
  const day = String.raw`(?<![\p{L}\d:/-]|\d\.)(\d{1,2}(?:[.'"°º]|[:'.]?[a-z]{1,4}\.?)?|${spelledDay})`;
  const year = String.raw`(?<![\p{L}\d:/-]|\d\.)((?:1[5-9]|20)\d{2}|${number})(?![\p{L}\d])`;
  return {
    days,
    dayBefore: new RegExp(`${day}${gap}$`, 'u'),
    dayAfter: new RegExp(String.raw`^\.?${gap}${day}(?![\p{L}\d])`, 'u'),
    yearBefore: new RegExp(String.raw`(?<=^|(?<!\p{L})${filler}\s{1,4})${year}${gap}$`, 'u'),
    yearAfter: new RegExp(`^[.:]?${gap}${year}`, 'u'),
    introduction: new RegExp(String.raw`(?<!\p{L})(?:${anyOf(historical.beforeDay)}|${weekday},?)\s{0,3}$`, 'u'),
  };
});

/** A two-digit year has an apostrophe or hyphen, or is too large for a day or an hour and ends the phrase. */
const shortYear =
  /^\.?(?:,? ?'|-| -(?=[3-9])|,? (?=(?:3[2-9]|[4-9]\d)(?:$|[.,;)]| \(| \p{L}{2}\.? \d)))(\d{2})(?![\d\p{L}]|[.,:]\d|, \d{4})/u;
/** `Aug. 11th 09`: after an ordinal, any two digits that end the phrase. */
const bareYear = /^,? (\d{2})(?=$|[.,;)]| \p{L})(?![.,:]\d|, \d{4}| (?:[ap]\.? ?m|o'?cl|noon|h))/u;
const romanMonth = /(?<![\d./-])(\d{1,2})[./ -] ?([ivx]{1,4})[./ -] ?((?:1[6-9]|20)\d{2})(?!\d)/gu;
const slashed =
  /(?<![\d/,-]|\d\.)(\d{1,2}) ?\/ ?(\d{1,2})(?:( ?- ?| '?|\. )((?:1[6-9]|20)\d{2}|\d{2}))?(?![\d/]|[.,:]\d)/gu;
/** `6 - 1 - 1942`, `6-1 1942` and `6 - 1 - 42`, which need a word such as "den". */
const spaced =
  /(?<![\d/,-])(\d{1,2}) ?- ?(\d{1,2})(?: ?- ?| (?=\d{4}))((?:1[6-9]|20)\d{2}|3[2-9]|[4-9]\d)(?![\d/-]|[.,:]\d)/gu;

/** All dates of folded text, modern and old, in order. `year` and `iso` are null where only day and month are printed. */
export function findAllDates(folded: string, lexicon: Lexicon): PrintedDate[] {
  return withOldDates(folded, findDates(folded, lexicon.calendar), lexicon).sort((a, b) => a.start - b.start);
}

/** Adds the old forms to the `dates` of folded text, replacing those that were read without their year. */
export function withOldDates(folded: string, dates: readonly PrintedDate[], lexicon: Lexicon): PrintedDate[] {
  const complete = dates.filter(({ year }) => year !== null);
  const months = findMonths(folded, lexicon).filter((name) => !complete.some((date) => overlaps(date, name)));
  const isDayFirst = lexicon.calendar.order === 'dmy' || lexicon.calendar.order === 'ymd';
  const added = [
    ...months.flatMap((name) => dateAround(folded, name, dates, lexicon)),
    ...[...folded.matchAll(romanMonth)].flatMap(({ 0: printed, 1: day, 2: month = '', 3: year = '', index }) =>
      dated({ start: index, end: index + printed.length, month: romanValue(month), day: Number(day) }, year),
    ),
    ...(isDayFirst ? [...folded.matchAll(slashed)] : []).flatMap((match) => slashedDate(folded, match, lexicon)),
    ...(isDayFirst ? [...folded.matchAll(spaced)] : [])
      .filter(({ index }) => isIntroduced(folded, index, lexicon))
      .flatMap(({ 0: printed, 1: day, 2: month, 3: year = '', index }) =>
        dated({ start: index, end: index + printed.length, month: Number(month), day: Number(day) }, year),
      ),
  ].filter((date) => !(date.year === null ? dates : complete).some((other) => overlaps(date, other)));
  return [...dates.filter((date) => !added.some((other) => overlaps(date, other))), ...added];
}

/** `5/4` and `5/4 45` may be fractions, so they need a word such as "den". */
function slashedDate(folded: string, match: RegExpExecArray, lexicon: Lexicon): PrintedDate[] {
  const { 0: printed, 1: day, 2: month, 3: separator = '', 4: year = '', index: start } = match;
  const found = { start, end: start + printed.length, day: Number(day), month: Number(month) };
  if (year.length === 4 || (separator.includes('-') && Number(year) > 31)) return dated(found, year);
  if (!isIntroduced(folded, start, lexicon)) return [];
  // In `den 5/4 19-21`, the numbers are hours.
  if (year && folded[found.end] !== '-') return dated(found, year);
  const bare = { ...found, end: found.end - separator.length - year.length };
  return withYearBefore(folded, bare, lexicon) ?? dated(bare, null);
}

function dateAround(folded: string, name: MonthName, dates: readonly PrintedDate[], lexicon: Lexicon): PrintedDate[] {
  const found = dayBeside(folded, name, lexicon) ?? dates.find((date) => overlaps(date, name));
  if (!found) return [];
  const { start, end } = found;
  const rest = folded.slice(end, end + reach);
  const until = (match: RegExpExecArray): DayAndMonth => ({ ...found, end: end + match[0].length });
  const after = patternsOf(lexicon).yearAfter.exec(rest);
  const year = after && yearOf(after[1], lexicon);
  if (after && year) return dated(until(after), year);
  // `June 10-11` is a range of days.
  const short = start === name.start && rest.startsWith('-') ? null : shortYear.exec(rest);
  if (short?.[1]) return dated(until(short), short[1]);
  const bare = /\d[a-z]{1,2}$/u.test(folded.slice(start, end)) ? bareYear.exec(rest) : null;
  if (bare?.[1]) return dated(until(bare), bare[1]).map((date) => ({ ...date, iso: null, needsCentury: true }));
  const isPlain = /^\d{1,2}\S{0,4}\s{0,2}$/u.test(folded.slice(start, name.start));
  return (
    withYearBefore(folded, found, lexicon) ??
    (isPlain || isIntroduced(folded, start, lexicon) ? dated(found, null) : [])
  );
}

function withYearBefore(folded: string, found: DayAndMonth, lexicon: Lexicon): PrintedDate[] | null {
  const from = Math.max(0, found.start - reach);
  const before = patternsOf(lexicon).yearBefore.exec(folded.slice(from, found.start));
  const year = yearOf(before?.[1], lexicon);
  return year ? dated({ ...found, start: from + (before?.index ?? 0) }, year) : null;
}

function yearOf(printed: string | undefined, lexicon: Lexicon): string | null {
  const year = printed ? compoundNumbersOf(lexicon).parse(printed) : 0;
  return year >= 1500 && year < 2100 ? String(year) : null;
}

function isIntroduced(folded: string, start: number, lexicon: Lexicon): boolean {
  return patternsOf(lexicon).introduction.test(folded.slice(Math.max(0, start - 20), start));
}

function dayBeside(folded: string, { start, end, month }: MonthName, lexicon: Lexicon): DayAndMonth | null {
  const { days, dayBefore, dayAfter } = patternsOf(lexicon);
  const dayOf = (match: RegExpExecArray | null): number => {
    const printed = match?.[1]?.replace(/\s{1,3}/gu, ' ') ?? '';
    const day = (/^\d/u.test(printed) ? null : days.parse(printed)) ?? compoundNumbersOf(lexicon).parse(printed);
    return day <= 31 ? day : 0;
  };
  const before = dayBefore.exec(folded.slice(Math.max(0, start - reach), start));
  if (before && dayOf(before)) return { start: start - before[0].length, end, month, day: dayOf(before) };
  const after = dayAfter.exec(folded.slice(end, end + reach));
  if (!after || !dayOf(after)) return null;
  return { start, end: end + after[0].replace(/\.$/u, '').length, month, day: dayOf(after) };
}

function dated({ start, end, month, day }: DayAndMonth, digits: string | null): PrintedDate[] {
  const year = digits === null ? null : fullYear(digits);
  // Without a year, the day must exist in a leap year.
  const iso = isoDate(year ?? 2000, month, day);
  const date = { start, end, year, month, day, ambiguous: false, twoDigitYear: digits?.length === 2 };
  return iso ? [{ ...date, iso: year === null ? null : iso }] : [];
}
