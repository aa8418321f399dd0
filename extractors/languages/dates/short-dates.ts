// Finds dates in the short forms of headers, such as `28/2-22`, `20220228` and `Tuesday 07.03`.

import { fullYear, isoDate, type PrintedDate } from '#extractors/text/dates.ts';
import { overlaps } from '#extractors/text/span.ts';
import type { Lexicon } from '../lexicon.ts';
import { meetingMatchers } from '../matchers/meeting.ts';

export function weekdayBefore(folded: string, start: number, lexicon: Lexicon): number | null {
  const words = folded.slice(Math.max(0, start - 24), start).match(/\p{L}{2,14}/gu) ?? [];
  const { weekdays } = meetingMatchers(lexicon);
  for (const word of words.slice(-3).reverse()) {
    // `tisdagen`, `tiistaina`
    const day = weekdays.get(word) ?? (word.length > 6 ? weekdays.get(word.slice(0, -2)) : undefined);
    if (day !== undefined) return day;
  }
  return null;
}

const shortForms = {
  sixDigits: /(?<![\d./-])(\d{2})(\d{2})(\d{2})(?![\d./-])/gu,
  eightDigits: /(?<![\d./-])((?:1[89]|20)\d{2})(\d{2})(\d{2})(?![\d./-])/gu,
  slashed: /(?<![\d./-])(\d{1,2})\s?[./]\s?(\d{1,2})\s?[-./\s]\s?((?:1[89]|20)\d{2}|\d{2})(?![\d./:])/gu,
  dayMonth: /(?<![\d./:-])(\d{1,2})\/(\d{1,2})(?![\d./-])/gu,
  /** `tirsdag 07.03`: only behind a weekday. */
  dotted: /(?=\d)(?<=\p{L}{2}[.,]{0,2}\s)(\d{1,2})\.(\d{1,2})\.?(?![\d:])/gu,
  glued: /(?=\d)(?<![\d\p{L}])(\d{1,2})(\p{L}{3})(\d{2})(?![\d\p{L}])/gu,
} as const;

/** `28/2 2022`, `28/2-22` */
export function slashedDates(folded: string): PrintedDate[] {
  return Array.from(folded.matchAll(shortForms.slashed), (m) => short(m, m[3], Number(m[2]), Number(m[1]))).filter(
    (date) => date !== null,
  );
}

export function shortDates(folded: string, lexicon: Lexicon): (PrintedDate & { short: boolean })[] {
  const found: (PrintedDate | null)[] = [
    ...Array.from(folded.matchAll(shortForms.eightDigits), (m) => short(m, m[1], Number(m[2]), Number(m[3]))),
    ...Array.from(folded.matchAll(shortForms.sixDigits), (m) => short(m, m[1], Number(m[2]), Number(m[3]))),
    ...slashedDates(folded),
    ...Array.from(folded.matchAll(shortForms.glued), (m) =>
      short(m, m[3], lexicon.calendar.months.get(m[2] ?? '') ?? 0, Number(m[1])),
    ),
    ...Array.from(folded.matchAll(shortForms.dotted))
      .filter((m) => weekdayBefore(folded, m.index, lexicon) !== null)
      .map((m) => short(m, undefined, Number(m[2]), Number(m[1]))),
    ...Array.from(folded.matchAll(shortForms.dayMonth), (m) => short(m, undefined, Number(m[2]), Number(m[1]))),
  ];
  const dates = found.filter((date) => date !== null);
  return dates
    .filter((date, i) => !dates.some((other, k) => k < i && overlaps(other, date)))
    .map((date) => ({ ...date, short: true }));
}

function short(match: RegExpMatchArray, digits: string | undefined, month: number, day: number): PrintedDate | null {
  const year = digits === undefined ? null : fullYear(digits);
  if (month < 1 || month > 12 || day < 1 || day > 31) return null;
  const iso = year === null ? null : isoDate(year, month, day);
  if (year !== null && iso === null) return null;
  const start = match.index ?? 0;
  return {
    start,
    end: start + match[0].trimEnd().length,
    day,
    month,
    year,
    iso,
    ambiguous: false,
    twoDigitYear: digits?.length === 2,
  };
}
