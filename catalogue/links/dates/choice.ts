// Chooses the date of a meeting whose record has none, or one that its file's name or its series contradicts.
import { daysBetween, isoDate, lastPlainYear, nearestWithDay } from '#extractors/text/dates.ts';
import { type Doubt, fitsWeekday, isDayOf, isOtherYear, otherYears, type PrintedDay } from './evidence.ts';
import { covers, type NamedDate } from './file-names.ts';
import type { Member, Series } from './series.ts';

export interface ChosenDate {
  readonly date: string;
  readonly source: 'file name' | 'series' | 'metadata';
  /** False if the document prints this day with its year. */
  readonly isInferred: boolean;
}

interface Case extends Doubt {
  readonly own: Member;
  readonly series: Series;
  /** The readings of the name that the series vouches for. */
  readonly trusted: readonly NamedDate[];
  readonly filed: string | null | undefined;
}

/** Days within which the neighbours in a series lie, and within which a PDF is made after its meeting. */
const nearDays = 150;
/** Independent signs that it takes to overrule a printed year. */
const yearWitnesses = 2;

/** Null if the record's date, or its lack of one, stands. Public output may lack the file's name, and gives the `Filing`'s date as `filed`. */
export function chooseDate(doubt: Doubt, own: Member, series: Series, filed?: string | null): ChosenDate | null {
  const given: Case = { ...doubt, own, series, filed, trusted: series.trusted(doubt.named) };
  const rules =
    doubt.date === null
      ? [printedAndNamed, laterShortYear, yearFromName, yearFromSeries, onlyNamed, onlyMentioned]
      : doubt.isYearInferred
        ? [namedYear, printedAndNamed, yearFromName]
        : [namedYear, printedAndNamed, misprintedYear, leftFromPreviousMinutes];
  for (const rule of rules) {
    const [first, ...others] = rule(given).filter(({ date }) => isInPeriod(date, doubt.period));
    if (first && others.every(({ date }) => date === first.date)) return first.date === doubt.date ? null : first;
  }
  return null;
}

/** What a person should check if no rule changed the date. */
export function warningOf(doubt: Doubt, own: Member, series: Series): string | null {
  const { date, named, printed, inMargins } = doubt;
  if (date === null) return null;
  const isNamed = (iso: string): boolean => named.some((name) => covers(name, iso));
  // A name that agrees with the page header needs no series to vouch for it.
  if (!isNamed(date) && (series.trusted(named).length > 0 || inMargins.some(isNamed)))
    return "the file's name gives another date";
  if (inMargins.some((iso) => isOtherYear(iso, date))) return 'the page header gives another year';
  if (otherYears(printed, date, own).length > 0) return 'it also prints that day with another year';
  if (printed.some((each) => isDayOf(each, date) && !fitsWeekday(each, date)))
    return 'the printed weekday does not fit';
  return own.previous !== null && own.previous > date ? 'it calls a later meeting the previous one' : null;
}

function isInPeriod(iso: string, period: string | null): boolean {
  const [from = '', to = from] = period?.split('/') ?? [];
  return iso >= from && iso.slice(0, to.length) <= to;
}

const inYear = ({ month, day }: Pick<PrintedDay, 'month' | 'day'>, year: number | null): string[] => {
  const iso = year === null ? null : isoDate(year, month, day);
  return iso === null ? [] : [iso];
};

const inferred = (source: ChosenDate['source'], dates: readonly string[]): ChosenDate[] =>
  dates.map((date) => ({ date, source, isInferred: true }));

const namedDays = (names: readonly NamedDate[]): string[] =>
  names.flatMap(({ year, month, day }) => (month && day ? inYear({ month, day }, year) : []));

/** `2025-01-14.pdf` prints that day with two years. No series is asked, so that withheld documents have no say in public output. */
function namedYear({ date, printed, named, own, filed }: Case): ChosenDate[] {
  const isNamed = (iso: string): boolean => named.some((name) => name.month !== undefined && covers(name, iso));
  if (date === null || isNamed(date)) return [];
  const possible = printed.filter((each) => inYear(each, each.year).some((iso) => fitsWeekday(each, iso)));
  return otherYears(possible, date, own)
    .filter((iso) => iso === filed || isNamed(iso))
    .map((iso) => ({ date: iso, source: 'file name', isInferred: false }));
}

/** `board-2023-06-26.pdf` prints both 26 and 29 June 2023. */
function printedAndNamed({ date, printed, trusted, own }: Case): ChosenDate[] {
  if (trusted.some((name) => date !== null && covers(name, date))) return [];
  return printed
    .flatMap((each) => inYear(each, each.year).filter((iso) => fitsWeekday(each, iso)))
    .filter((iso) => iso !== own.next && iso !== own.previous)
    .filter((iso) => trusted.some((name) => name.month !== undefined && covers(name, iso)))
    .map((iso) => ({ date: iso, source: 'file name', isInferred: false }));
}

/** "14.3.31" gives a record no date, since it may be 1931. It is 2031 if the name has it too, or it is the only date and has come. */
function laterShortYear({ printed, named, created, own }: Case): ChosenDate[] {
  const [first] = printed;
  if (!first?.twoDigitYear || (first.year ?? 0) <= lastPlainYear) return [];
  const days = inYear(first, first.year).filter((iso) => fitsWeekday(first, iso) && iso !== own.next);
  const inName = days.filter((iso) => namedDays(named).includes(iso));
  const hasCome = (iso: string): boolean =>
    created === null && printed.every((each) => isDayOf(each, iso)) && Date.parse(iso) <= Date.now();
  return inName.length > 0 ? inferred('file name', inName) : inferred('series', days.filter(hasCome));
}

/** `090609.pdf` or `2009/board.pdf` prints "Tuesday 9 June". A bare year needs the weekday or the series behind it. */
function yearFromName({ date, printed, named, trusted, period }: Case): ChosenDate[] {
  if (named.some((name) => date !== null && covers(name, date))) return [];
  const days = printed.filter((each) => each.year === null && (date === null || isDayOf(each, date)));
  const fitting = (day: PrintedDay, year: number): string[] => inYear(day, year).filter((iso) => fitsWeekday(day, iso));
  const exact = days.flatMap((day) =>
    named.flatMap((name) => (name.month ? fitting(day, name.year).filter((iso) => covers(name, iso)) : [])),
  );
  const [first] = days;
  if (exact.length > 0 || first === undefined) return inferred('file name', exact.slice(0, 1));
  if (first !== printed[0]) return [];
  const years = new Set(period?.split('/').map((bound) => Number(bound.slice(0, 4))));
  if (years.size === 1) return inferred('metadata', fitting(first, Math.min(...years)));
  const bare = (first.weekday === null ? trusted : named).filter(({ month }) => month === undefined);
  return inferred(
    'file name',
    bare.flatMap(({ year }) => fitting(first, year)),
  );
}

/** `minutes-41.pdf` prints "9 June", and most of its neighbours are from the spring and summer of 2009. */
function yearFromSeries({ printed: [first], own, series }: Case): ChosenDate[] {
  if (first?.year !== null) return [];
  const near = series.neighbours(own.id);
  const votes = near.flatMap((other) => {
    const iso = nearestWithDay(other, first.month, first.day);
    return iso !== null && Math.abs(daysBetween(other, iso)) <= nearDays && fitsWeekday(first, iso) ? iso : [];
  });
  const count = (iso: string): number => votes.filter((other) => other === iso).length;
  const isSupported = (iso: string): boolean =>
    count(iso) + Number(series.mentions(iso, own.id)) >= 2 &&
    count(iso) >= near.length / 2 &&
    2 * count(iso) > votes.length;
  return inferred('series', votes.filter(isSupported));
}

/** `111031.pdf` prints no date, and the names of the other files are their dates. */
function onlyNamed({ named, trusted, own, series }: Case): ChosenDate[] {
  const mentioned = namedDays(named).filter((iso) => series.mentions(iso, own.id));
  return inferred('file name', mentioned.length > 0 ? mentioned : namedDays(trusted));
}

/** `annual-2007.pdf` prints no date, and later minutes approve those of 29 January 2007. */
function onlyMentioned({ trusted, series }: Case): ChosenDate[] {
  return inferred(
    'series',
    trusted.flatMap((name) => series.missingIn(name)),
  );
}

/** `2019-01-08.pdf` prints "Tuesday 8 January 2018", which was a Monday. */
function misprintedYear({ date, printed, trusted, created, own, series }: Case): ChosenDate[] {
  const [year = 0, month = 0, day = 0] = date?.split('-').map(Number) ?? [];
  const weekdays = printed.filter((each) => date !== null && isDayOf(each, date) && each.weekday !== null);
  const isSoonAfter = (from: string | null, to: string | null): boolean =>
    from !== null && to !== null && daysBetween(from, to) >= 0 && daysBetween(from, to) <= nearDays;
  const isNamed = (iso: string): boolean => trusted.some((name) => covers(name, iso));
  const witnessesOf = (iso: string): number =>
    [
      isNamed(iso),
      weekdays.length > 0 && weekdays.every((each) => fitsWeekday(each, iso)),
      // Another document may repeat the misprint, so it speaks only for a new year.
      iso !== date && series.mentions(iso, own.id),
      isSoonAfter(own.previous, iso) || isSoonAfter(iso, own.next),
      isSoonAfter(iso, created),
    ].filter(Boolean).length;
  const needed = yearWitnesses + witnessesOf(date ?? '');
  return [...new Set([year - 1, year + 1, ...trusted.map((name) => name.year)])]
    .flatMap((other) => (other === year ? [] : inYear({ month, day }, other)))
    .filter((iso) => witnessesOf(iso) >= needed && weekdays.every((each) => fitsWeekday(each, iso)))
    .flatMap((iso) => inferred(isNamed(iso) ? 'file name' : 'series', [iso]));
}

/** `2019-05-07.pdf` is headed 2 April 2019 and approves the minutes of that day: the clerk reused their heading. */
function leftFromPreviousMinutes({ date, trusted, own }: Case): ChosenDate[] {
  if (date === null || own.previous !== date) return [];
  return inferred(
    'file name',
    namedDays(trusted).filter((iso) => iso > date && daysBetween(date, iso) <= nearDays),
  );
}
