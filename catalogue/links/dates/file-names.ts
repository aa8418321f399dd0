// Reads the date in a file's name, and the pattern that the name shares with the other files of its series.
//
//   20240613-minutes.pdf   ·   Protokoll 13.06.2024.pdf   ·   board-june-2024.docx   ·   240600_bestyrelse.pdf
import { fullYear, isoDate } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import { calendarFor } from './calendars.ts';

/** A day, a month or a year. `order` names the parts as they are written, such as `dmy`. */
export interface NamedDate {
  readonly order: string;
  readonly year: number;
  readonly month?: number | undefined;
  readonly day?: number | undefined;
}

export interface FileName {
  /** Its words without numbers and months. */
  readonly pattern: string;
  /** Every way to read its most exact date: `090407` may start or end with the year. */
  readonly readings: readonly NamedDate[];
}

const maxNameLength = 255;

const [y, yy, n, nn, named] = [
  String.raw`((?:1[6-9]|20)\d\d)`,
  String.raw`(\d\d)`,
  String.raw`(\d\d?)`,
  String.raw`(\d\d)`,
  String.raw`m(\d\d?)`,
];

/** From the most exact to the least. A name is searched as its numbers and words, with `m6` for June. */
const forms: readonly (readonly (readonly [string, string])[])[] = [
  [
    ['ymd', `${y} m?${n} ${n}`],
    ['ymd', `${y}${nn}${nn}`],
    ['dmy', `${n} m?${n} ${y}`],
    ['dmy', `${nn}${nn}${y}`],
    ['mdy', `m?${n} ${n} ${y}`],
    ['mdy', `${nn}${nn}${y}`],
  ],
  [
    ['ymd', `${yy} ${nn} ${nn}`],
    ['ymd', `${yy}${nn}${nn}`],
    ['dmy', `${n} m?${n} ${yy}`],
    ['dmy', `${nn}${nn}${yy}`],
    ['mdy', `m?${n} ${n} ${yy}`],
    ['mdy', `${nn}${nn}${yy}`],
  ],
  [
    ['ym', `${y} (?:m|(?=\\d\\d))${n}`],
    ['ym', `${y}${nn}`],
    ['my', `(?:m|(?=\\d\\d))${n} ${y}`],
    ['my', `${named} ${yy}`],
  ],
  [['y', y]],
];
const patterns = forms.map((rank) => rank.map(([order, form]) => [order, new RegExp(` (?=${form} )`, 'gu')] as const));

const plain = (text: string): string => withoutDiacritics(fold(text));
const monthsByLanguage = new Map<string, ReadonlyMap<string, number>>();

function monthsOf(language: string): ReadonlyMap<string, number> {
  const months =
    monthsByLanguage.get(language) ??
    new Map([...calendarFor(language).months].map(([name, month]) => [plain(name), month]));
  monthsByLanguage.set(language, months);
  return months;
}

/** A name without a date takes the year of the nearest folder that has one. */
export function readFileName(path: string, language: string): FileName {
  const [name = '', ...folders] = path.split(/[/\\]/u).reverse();
  const months = monthsOf(language);
  const tokensOf = (text: string): string[] =>
    (plain(text.slice(0, maxNameLength)).match(/\p{L}+|\d+/gu) ?? [])
      .filter((token) => !/^(?:st|nd|rd|th|er|de)$/u.test(token))
      .map((token) => (months.has(token) ? `m${months.get(token)}` : token));
  const tokens = tokensOf(name.replace(/(?:\.\p{L}{2,8}){1,2}$/u, ''));
  const own = readingsOf(tokens);
  const year = folders.map((folder) => readingsOf(tokensOf(folder))).find(({ length }) => length > 0) ?? [];
  return {
    pattern: tokens.filter((token) => !/\d/u.test(token)).join(' '),
    readings: own.length > 0 ? own : year.map(({ year }) => ({ order: 'folder', year })),
  };
}

function readingsOf(tokens: readonly string[]): NamedDate[] {
  const text = ` ${tokens.join(' ')} `;
  for (const rank of patterns) {
    const found = rank.flatMap(([order, pattern]) =>
      [...text.matchAll(pattern)].flatMap((match) => dateOf(order, match)),
    );
    if (found.length > 0) return found;
  }
  return [];
}

/** Day 00 stands for an unknown day. */
function dateOf(order: string, match: RegExpExecArray): NamedDate[] {
  const part = (letter: string): string | undefined =>
    order.includes(letter) ? match[order.indexOf(letter) + 1] : undefined;
  const [year, day] = [fullYear(part('y') ?? ''), Number(part('d')) || undefined];
  const month = part('m') === undefined ? undefined : Number(part('m'));
  const isGuessedAhead = part('y')?.length === 2 && year > new Date().getUTCFullYear() + 1;
  return isGuessedAhead || isoDate(year, month ?? 1, day ?? 1) === null ? [] : [{ order, year, month, day }];
}

/** Whether an ISO date lies in the named day, month or year. */
export function covers({ year, month, day }: NamedDate, iso: string): boolean {
  const [ownYear, ownMonth, ownDay] = iso.split('-').map(Number);
  return year === ownYear && (month ?? ownMonth) === ownMonth && (day ?? ownDay) === ownDay;
}
