// Chooses the century of a two-digit year, from the printed weekday, the full years in the text and its spelling.
//
//   Tuesday, 10/13/25 … budget for 1926      ← 1925: in 2025 that day was a Monday
//   12.3.35                                  ← no year: 2035 may not have come, and nothing says 1935

import { hasOldSpelling } from '#extractors/languages/old-spelling.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { isoDate, lastPlainYear, type PrintedDate, weekdayOf } from '#extractors/text/dates.ts';

/** Either clue outweighs the default century, but a mistyped weekday does not outweigh the default and the text together. */
const weights = { usual: 1, spelling: 1.5, text: 2, weekday: 2.5 } as const;
/** Minutes mention the accounts, budgets and terms of office of nearby years. */
const nearYears = 3;

/** Leaves out amounts, and round numbers that may be times of day (`1930`) unless a longer word precedes them. */
const printedYear = /(?<![\d.,:/$£€-])(?:(?<=\p{L}{3},? )|(?!\d{2}(?:00|15|30|45)))(?:1[89]|20)\d{2}(?!\d|[.,]\d)/gu;
const yearsByDocument = new WeakMap<Segmented, readonly number[]>();

/** True if two digits alone would put the date after `lastPlainYear` and after the making of its file. */
export function isGuessedAhead({ layout }: Segmented, date: Pick<PrintedDate, 'year' | 'twoDigitYear'>): boolean {
  const latest = Math.max(lastPlainYear, Number.parseInt(layout.info.createdAt ?? '', 10) || 0);
  return date.twoDigitYear === true && (date.year ?? 0) > latest;
}

/** The year of a date; `weekday` is 0 for Sunday, or null if none is printed. */
export function resolvedYear(
  segmented: Segmented,
  { year, month, day, twoDigitYear, needsCentury }: PrintedDate,
  weekday: number | null,
): number | null {
  if (year === null || !twoDigitYear) return year;
  const years = yearsByDocument.get(segmented) ?? (segmented.folded.match(printedYear) ?? []).map(Number);
  yearsByDocument.set(segmented, years);
  const { until } = segmented.lexicon.language.historical;
  const isOld = years.every((other) => other <= until) && hasOldSpelling(segmented.layout.text, segmented.lexicon);
  const isAhead = isGuessedAhead(segmented, { year, twoDigitYear });
  const score = (candidate: number): number => {
    const iso = isoDate(candidate, month, day);
    const near = years.filter((other) => Math.abs(other - candidate) <= nearYears).length;
    const later = years.filter((other) => other > candidate + 50).length;
    const fitsSpelling = isOld && candidate <= until && candidate > until - 100;
    const isPlausible =
      candidate === year || fitsSpelling || near > later || (later === 0 && candidate >= 1900 && candidate < year);
    if (iso === null || !isPlausible) return 0;
    return (
      weights.usual * Number(candidate === year && !isAhead) +
      weights.spelling * Number(fitsSpelling) +
      weights.text * Number(near > 0) +
      weights.weekday * Number(weekdayOf(iso) === weekday)
    );
  };
  // Plans and postcodes name years far ahead, so a later century needs the weekday too.
  const ahead = score(year + 100) > weights.weekday ? [year + 100] : [];
  const best = [year, year - 100, year - 200, ...ahead].reduce((a, b) => (score(b) > score(a) ? b : a));
  return (needsCentury || isAhead) && score(best) <= weights.usual ? null : best;
}
