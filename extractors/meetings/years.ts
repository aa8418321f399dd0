// Completes the years of a volume's meetings from their neighbours.
//
//   12 November 1907 · 9 December · 14/1 08      →   1907-11-12 · 1907-12-09 · 1908-01-14
import { isoDate, lastPlainYear, type PrintedDate, weekdayOf } from '../text/dates.ts';

export type MeetingDay = Pick<PrintedDate, 'day' | 'month' | 'year' | 'twoDigitYear'> & {
  readonly weekday: number | null;
};

/** Between meetings, if the volume has too few full dates to show it. */
const usualDays = 30;
/** From the nearest meeting with a full year. A two-digit year further off is not one. */
const maxYearsApart = 5;
const millisecondsPerDay = 86_400_000;

const dayOf = (iso: string): number => Date.parse(iso) / millisecondsPerDay;

/** ISO dates. Null where there is no date, or no other meeting that shows its year. */
export function withYears(dates: readonly (MeetingDay | undefined)[]): (string | null)[] {
  const values = withCenturies(dates);
  const known = values.flatMap((iso, index) => (iso ? { index, day: dayOf(iso) } : []));
  const steps = known
    .slice(1)
    .map(({ index, day }, i) => (day - (known[i]?.day ?? 0)) / (index - (known[i]?.index ?? 0)));
  const step = steps.sort((a, b) => a - b)[steps.length >> 1] ?? usualDays;
  const fill = (index: number, from: Known, to: Known | undefined): Known => {
    const date = dates[index];
    if (date?.year !== null) return from;
    const iso = nearestDate(date, index, from, to, step);
    values[index] = iso;
    return iso ? { index, day: dayOf(iso) } : from;
  };
  for (const [i, start] of known.entries()) {
    const next = known[i + 1];
    for (let [index, last] = [start.index + 1, start]; index < (next?.index ?? dates.length); index++)
      last = fill(index, last, next);
  }
  for (let [index, last] = [(known[0]?.index ?? 0) - 1, known[0]]; last && index >= 0; index--)
    last = fill(index, last, undefined);
  return values;
}

interface Known {
  readonly index: number;
  readonly day: number;
}

/** Prefers a date between the neighbours, then one on the printed weekday, then the one nearest to the expected day. */
function nearestDate(date: MeetingDay, index: number, from: Known, to: Known | undefined, step: number): string | null {
  const ahead = (index - from.index) * (to ? (to.day - from.day) / (to.index - from.index) : step);
  const expected = from.day + ahead;
  const year = new Date(expected * millisecondsPerDay).getUTCFullYear();
  const cost = (iso: string): number => {
    const isOutside = to !== undefined && (dayOf(iso) - from.day) * (dayOf(iso) - to.day) > 0;
    const isOtherWeekday = date.weekday !== null && weekdayOf(iso) !== date.weekday;
    // A step back is likelier than a gap of most of a year, but not than one of half a year.
    const isBackward = (dayOf(iso) - from.day) * ahead < 0;
    return (
      Math.abs(dayOf(iso) - expected) +
      1000 * Number(isOutside) +
      200 * Number(isOtherWeekday) +
      150 * Number(isBackward)
    );
  };
  const candidates = [year - 1, year, year + 1].flatMap((each) => isoDate(each, date.month, date.day) ?? []);
  return candidates.sort((a, b) => cost(a) - cost(b))[0] ?? null;
}

/** A two-digit year takes the century of the meetings before it, or keeps a default in the past if the volume has no full year. */
function withCenturies(dates: readonly (MeetingDay | undefined)[]): (string | null)[] {
  const isFull = (date: MeetingDay | undefined): boolean => typeof date?.year === 'number' && !date.twoDigitYear;
  let near = dates.find(isFull)?.year ?? null;
  return dates.map((date) => {
    if (!date || date.year === null) return null;
    const year = isFull(date) || near === null ? date.year : date.year + 100 * Math.round((near - date.year) / 100);
    if (!isFull(date) && near !== null && Math.abs(year - near) > maxYearsApart) return null;
    if (near === null && year > lastPlainYear) return null;
    if (near !== null) near = year;
    return isoDate(year, date.month, date.day);
  });
}
