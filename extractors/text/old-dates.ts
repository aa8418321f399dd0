// Finds the date forms of older minutes.
//
//   Aar 1893 den 2den Marts   ·   the fourteenth day of March, A.D. 1893   ·   14. III. 1893   ·   Oct. 13, '64
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { romanValue } from '../layout/furniture.ts';
import { fullYear, isoDate, type PrintedDate } from './dates.ts';
import { overlaps } from './span.ts';

interface Patterns {
  readonly days: ReadonlyMap<string, number>;
  readonly dayBefore: RegExp;
  readonly dayAfter: RegExp;
  readonly yearBefore: RegExp;
  readonly yearAfter: RegExp;
}

/** Characters beside a month in which its day and year are looked for. */
const reach = 50;

const patternsOf = perLexicon(({ language: { historical, code } }): Patterns => {
  const days = new Map(
    historical.days.split(', ').flatMap((forms, i) => forms.split('|').map((form) => [form, i + 1] as const)),
  );
  const format = new Intl.DateTimeFormat(code, { weekday: 'long', timeZone: 'UTC' });
  const weekdays = [1, 2, 3, 4, 5, 6, 7].map((day) => format.format(Date.UTC(2001, 0, day)).toLowerCase());
  const fillers = historical.dateFillers.replaceAll('.', String.raw`\.`);
  const gap = `(?:[ ,]{1,3}(?:${fillers})){0,6}[ ,]{1,3}`;
  const day = String.raw`(?<![\p{L}\d.:/-])(\d{1,2}(?:\.|[:']?[a-z]{1,4})?|${[...days.keys()].join('|')})`;
  const year = String.raw`(?<![\d.:/-])((?:1[6-9]|20)\d{2})(?!\d)`;
  return {
    days,
    dayBefore: new RegExp(`${day}${gap}$`, 'u'),
    dayAfter: new RegExp(String.raw`^\.?${gap}${day}(?![\p{L}\d])`, 'u'),
    yearBefore: new RegExp(
      `(?:^|(?<![a-z])(?:${fillers}) {1,3})${year}(?:,? (?:${weekdays.join('|')})[a-z]{0,2})?${gap}$`,
      'u',
    ),
    yearAfter: new RegExp(String.raw`^\.?${gap}${year}`, 'u'),
  };
});

/** A two-digit year has an apostrophe or hyphen, or is too large for a day or an hour and ends the phrase. */
const shortYear =
  /^\.?(?:,? ?'|-| -(?=[3-9])|,? (?=(?:3[2-9]|[4-9]\d)(?:$|[.,;)]| \p{L}{2}\.? \d)))(\d{2})(?![\d\p{L}]|[.,:]\d|, \d{4})/u;
const romanMonth = /(?<![\d./-])(\d{1,2})[./ -] ?([ivx]{1,4})[./ -] ?((?:1[6-9]|20)\d{2})(?!\d)/gu;

/** Adds these forms to the `dates` of folded text, replacing those that were read without their year. */
export function withOldDates(folded: string, dates: readonly PrintedDate[], lexicon: Lexicon): readonly PrintedDate[] {
  if (!/\d{2}/u.test(folded)) return dates;
  const complete = dates.filter(({ year }) => year !== null);
  const months = [...folded.matchAll(lexicon.calendar.month)].filter(
    ({ index }) => !complete.some(({ start, end }) => start <= index && index < end),
  );
  const added = [
    ...months.flatMap((month) => dateAround(folded, month, dates, lexicon)),
    ...[...folded.matchAll(romanMonth)].flatMap(({ 0: printed, 1: day, 2: month = '', 3: year = '', index }) =>
      dated(index, index + printed.length, year, romanValue(month), Number(day)),
    ),
  ].filter((date) => !complete.some((other) => overlaps(date, other)));
  return [...dates.filter((date) => !added.some((other) => overlaps(date, other))), ...added];
}

function dateAround(
  folded: string,
  name: RegExpExecArray,
  dates: readonly PrintedDate[],
  lexicon: Lexicon,
): PrintedDate[] {
  const patterns = patternsOf(lexicon);
  const month = lexicon.calendar.months.get(name[0]) ?? 0;
  const found =
    dayBeside(folded, name, patterns) ?? dates.find(({ start, end }) => start <= name.index && name.index < end);
  if (!found) return [];
  const { start, end, day } = found;
  const rest = folded.slice(end, end + reach);
  // `June 10-11` is a range of days.
  const isRange = start === name.index && rest.startsWith('-');
  const after = patterns.yearAfter.exec(rest) ?? (isRange ? null : shortYear.exec(rest));
  if (after?.[1]) return dated(start, end + after[0].length, after[1], month, day);
  const year = patterns.yearBefore.exec(folded.slice(Math.max(0, start - reach), start))?.[1];
  return year ? dated(folded.lastIndexOf(year, start), end, year, month, day) : [];
}

function dayBeside(
  folded: string,
  name: RegExpExecArray,
  { days, dayBefore, dayAfter }: Patterns,
): Pick<PrintedDate, 'start' | 'end' | 'day'> | null {
  const [start, end] = [name.index, name.index + name[0].length];
  const before = dayBefore.exec(folded.slice(Math.max(0, start - reach), start));
  const after = before ? null : dayAfter.exec(folded.slice(end, end + reach));
  const printed = (before ?? after)?.[1];
  if (!printed) return null;
  const day = days.get(printed) ?? Number.parseInt(printed, 10);
  return { start: start - (before?.[0].length ?? 0), end: end + (after?.[0].length ?? 0), day };
}

function dated(start: number, end: number, digits: string, month: number, day: number): PrintedDate[] {
  const year = fullYear(digits);
  const iso = isoDate(year, month, day);
  return iso ? [{ start, end, year, month, day, iso, ambiguous: false, twoDigitYear: digits.length === 2 }] : [];
}
