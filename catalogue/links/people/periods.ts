// The periods in which a name appears in the minutes of a body.
import { memoised } from '#catalogue/memoised.ts';
import { rules } from '../rules.ts';
import { dayOrNull } from '../values.ts';

/** Where a name is printed. */
interface Dated {
  readonly meeting: string;
  readonly date: string | null;
}

/** In days since 1970, both inclusive. */
export interface Period {
  readonly first: number;
  readonly last: number;
}

/** The dated meetings of a body that list anyone. */
export interface Calendar {
  /** The number of meetings in a period. */
  count(period: Period): number;
}

const parsedDay = memoised(dayOrNull);

export const dayOf = ({ date }: Pick<Dated, 'date'>): number | null => (date === null ? null : parsedDay(date));

export function calendarOf(entries: readonly Dated[]): Calendar {
  const days = sortedDays([...new Map(entries.map((entry) => [entry.meeting, entry])).values()]);
  return { count: ({ first, last }) => Math.max(0, countBelow(days, last + 1) - countBelow(days, first)) };
}

/** How many of the sorted days come before a day. */
export function countBelow(days: readonly number[], day: number): number {
  let [low, high] = [0, days.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((days[middle] ?? 0) < day) low = middle + 1;
    else high = middle;
  }
  return low;
}

const sortedDays = (entries: readonly Dated[]): number[] =>
  entries
    .map(dayOf)
    .filter((day) => day !== null)
    .sort((one, other) => one - other);

/** So many meetings without a name end a term after only a year. */
const manyMeetings = 30;

/**
 * Divides the dated entries into terms, oldest first. A term ends where a long time and several meetings pass without
 * the name. Where the archive has a gap instead, it ends after one term of office.
 */
export function termsOf<Each extends Dated>(entries: readonly Each[], calendar: Calendar): Each[][] {
  const dated = entries
    .filter(({ date }) => date !== null)
    .sort((one, other) => (dayOf(one) ?? 0) - (dayOf(other) ?? 0));
  const terms: Each[][] = [];
  let last = Number.NEGATIVE_INFINITY;
  for (const entry of dated) {
    const day = dayOf(entry) ?? 0;
    const missed = calendar.count({ first: last + 1, last: day - 1 });
    const longest =
      missed >= manyMeetings ? rules.termSlackDays : missed >= rules.termGapMeetings ? rules.termGapDays : daysAround;
    if (day - last > longest) terms.push([]);
    terms.at(-1)?.push(entry);
    last = day;
  }
  return terms;
}

export const daysAround = rules.yearsAround * 366;

export function periodOf(term: readonly Dated[]): Period {
  let [first, last] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (const day of term.map(dayOf)) if (day !== null) [first, last] = [Math.min(first, day), Math.max(last, day)];
  return first <= last ? { first, last } : { first: 0, last: 0 };
}

/** The period without a first or last entry that lies far from all others, as that of a wrongly dated meeting does. */
export function steadyPeriodOf(term: readonly Dated[]): Period {
  const days = [...new Set(sortedDays(term))];
  const gaps = days.slice(1).map((day, at) => day - (days[at] ?? day));
  if (gaps.length < rules.series) return periodOf(term);
  const usual = gaps.slice(1, -1).reduce((longest, gap) => Math.max(longest, gap), 0);
  const isFar = (gap = 0): boolean => gap > Math.max(3 * usual, rules.termSlackDays / 2);
  return { first: days[isFar(gaps[0]) ? 1 : 0] ?? 0, last: days.at(isFar(gaps.at(-1)) ? -2 : -1) ?? 0 };
}

/** The days between two periods, or 0 if they overlap. */
export const distance = (one: Period, other: Period): number =>
  Math.max(0, one.first - other.last, other.first - one.last);

export const meetingCount = (entries: readonly Pick<Dated, 'meeting'>[]): number =>
  new Set(entries.map(({ meeting }) => meeting)).size;

/** Counts the meetings of one day as one, since they copy each other's list with its errors. */
export const dayCount = (entries: readonly Dated[]): number =>
  new Set(entries.map(({ meeting, date }) => date ?? meeting)).size;
