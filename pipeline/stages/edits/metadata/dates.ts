// Parses the dates and periods of a finding aid, without guessing the order of day and month or the century.

import { calendarOf, isoDate } from '#extractors/text/dates.ts';
import { settingsByRank } from '#languages/compiled/settings.ts';

export type DateOrder = 'dmy' | 'mdy';
type Parsed = { readonly date: string } | { readonly problem: string };

const unreadable = { problem: 'is not a date. Write it as 2019-05-14, 2019-05, 2019 or 2019/2021' };
const noCentury = { problem: 'is ambiguous. Write the year with four digits' };
const noOrder = {
  problem: 'is ambiguous. Write it as year-month-day, or choose the order of day and month (--date-order)',
};

const yearLast = /^(\d{1,2})([-./ ]) ?(\d{1,2})[-./ ] ?(\d{4}|\d\d)(?!\d)/;
const timeOfDay = /(?:t|,? )(?:kl\.? )?\d\d?(?::\d\d|\.\d\d(?!\.\d{4}))[\d:.]{0,10} ?(?:[ap]m|z|[+-]\d\d:?\d\d)?$/;

let months: ReadonlyMap<string, number> | undefined;

function monthOf(word: string): number | undefined {
  // Where a word is a month in two languages, the lower rank wins.
  months ??= new Map(settingsByRank.toReversed().flatMap(({ code }) => [...calendarOf(code, null, {}).months]));
  return months.get(word);
}

/** The order that a column proves by a day above 12, unless it has both. */
export function dateOrderOf(texts: readonly string[]): DateOrder | undefined {
  const dates = texts.map((text) => yearLast.exec(text)).filter((date) => date?.[2] !== '.');
  const [dayFirst, monthFirst] = [1, 3].map((part) => dates.some((date) => Number(date?.[part]) > 12));
  if (dayFirst === monthFirst) return undefined;
  return dayFirst ? 'dmy' : 'mdy';
}

export function parseDate(given: string, order: DateOrder | undefined): Parsed {
  const text = given
    .toLowerCase()
    .replace(/[‐‑–—_]/g, '-')
    .slice(0, 100);
  const single = parseSingle(text.replace(timeOfDay, ''), order);
  if (single !== unreadable) return single;
  for (const { 0: separator, index } of text.matchAll(/[-/]| (?:to|till?|bis) /g)) {
    const from = parseSingle(text.slice(0, index).trim(), order);
    const end = text.slice(index + separator.length).trim();
    // 1950-55
    const to = parseSingle(index === 4 && /^\d\d$/.test(end) ? text.slice(0, 2) + end : end, order);
    if ('date' in from && 'date' in to && from.date <= to.date) return { date: `${from.date}/${to.date}` };
  }
  return unreadable;
}

function parseSingle(text: string, order: DateOrder | undefined): Parsed {
  const yearFirst = /^(\d{4})(?:[-./ ](\d\d?)(?:[-./ ](\d\d?))?)?$/.exec(text) ?? /^(\d{4})(\d\d)(\d\d)$/.exec(text);
  if (yearFirst) return dateOf(yearFirst[1], yearFirst[2], yearFirst[3]);
  const monthYear = /^(\d\d?)[-./](\d{4})$/.exec(text);
  if (monthYear) return dateOf(monthYear[2], monthYear[1]);
  const [whole, first, separator, second, year] = yearLast.exec(text) ?? [];
  if (whole !== text) return parseWorded(text);
  if (year?.length === 2) return noCentury;
  const readings = { dmy: dateOf(year, second, first), mdy: dateOf(year, first, second) };
  if (order) return readings[order];
  // Dates with dots have the day first wherever they are used.
  if (separator === '.' || readings.mdy === unreadable || Number(first) === Number(second)) return readings.dmy;
  return readings.dmy === unreadable ? readings.mdy : noOrder;
}

/** "tirsdag den 14. maj 2019", "May 14th, 2019", "maj 2019" */
function parseWorded(text: string): Parsed {
  const named = (text.match(/\p{L}{3,20}/gu) ?? []).flatMap((word) => monthOf(word) ?? []);
  const [year, day, ...more] = [...(text.match(/\d{1,9}/g) ?? [])].sort((one, other) => other.length - one.length);
  if (named.length !== 1 || year === undefined || more.length > 0) return unreadable;
  return year.length <= 2 ? noCentury : dateOf(year, String(named[0]), day);
}

function dateOf(year = '', month?: string, day?: string): Parsed {
  const iso =
    /^[12]\d{3}$/.test(year) && Number(day ?? 1) <= 31 && isoDate(Number(year), Number(month ?? 1), Number(day ?? 1));
  if (!iso) return unreadable;
  return { date: day ? iso : iso.slice(0, month ? 7 : 4) };
}
