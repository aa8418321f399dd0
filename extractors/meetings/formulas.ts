// The wording of a line that may open a meeting. It is compared by letters, so it needs no word list and survives misreadings.
//
//   Lunae den 13 April 1772.   ·   Martis den 14 April 1772.      →   "den"
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { jaccardIndex } from '../text/similarity.ts';
import { isEmphasised, isTitle } from './cues.ts';
import { rowsAbove } from './model/opening-features.ts';
import { cuesAt, hasCue, isBroken, isSigner, type RowDate } from './model/row-cues.ts';
import { gapAbove, isInFooter, keyOf, type RowText } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

type Trigrams = ReadonlySet<string>;

export interface Formula {
  readonly row: number;
  readonly date: RowDate | undefined;
  /** Of the text up to the end of the date's row, and of a fixed length of text. */
  readonly line: Trigrams;
  readonly lead: Trigrams;
}

/** Null unless the row starts a paragraph, and has a date or names a meeting. */
export function formulaAt(text: RowText, at: number): Formula | null {
  if (isInFooter(text, at) || !startsParagraph(text, at)) return null;
  const own = [at];
  // An opening sentence may run on over a page break.
  for (let i = at + 1; i < text.rows.length && own.length < t.formulaRows; i++)
    if (!text.rows[i]?.isRunning) own.push(i);
  const isNamed = hasCue(text, at, 'meeting', 'minutes', 'held') && !hasCue(text, at, 'adjourned');
  // A title may have its date below it.
  const end = own.findIndex((i, k) => k === t.edgeRows || (k > 0 && (isNamed ? isApart : startsParagraph)(text, i)));
  const [date] = own.slice(0, end < 0 ? undefined : end).flatMap((i) => cuesAt(text, i).dates);
  if (date?.isOther || (!date && !isNamed)) return null;
  const line = lettersOf(
    text,
    own.filter((i) => i <= (date?.row ?? at)),
  );
  return {
    row: at,
    date,
    line: trigrams(`##${line}#`),
    lead: trigrams(lettersOf(text, own).slice(0, t.formulaLetters)),
  };
}

/** 0..1. A heading recurs above varying text, and a sentence with varying line breaks. */
export function similarity(one: Formula, other: Formula): number {
  return Math.max(jaccardIndex(one.line, other.line), jaccardIndex(one.lead, other.lead));
}

/** The first rows of an opening, or the heading at `from` above them. */
export function namesMeeting(text: RowText, { from, row }: { from: number; row: number }): boolean {
  return [from, row, row + 1, row + 2].some((at) => hasCue(text, at, 'meeting', 'minutes', 'held'));
}

/** A closing phrase or signatures stand just above the row. */
export function followsClosing(text: RowText, from: number): boolean {
  const above = rowsAbove(text, from).slice(0, t.edgeRows);
  const { printed = '' } = text.rows[above[0] ?? -1] ?? {};
  if (printed.endsWith(':')) return false;
  const isSentence = printed.length >= t.fullRow && /^\p{Ll}/u.test(printed);
  return above.some((at) => hasCue(text, at, 'adjourned', 'signatures') || (!isSentence && isSigner(text, at)));
}

/** The wording of the text that ends above a row. */
export function closingAbove(text: RowText, at: number): Trigrams {
  return trigrams(lettersOf(text, rowsAbove(text, at).slice(0, t.formulaRows).reverse()).slice(-t.formulaLetters));
}

/** Extends an opening upwards over its headings, and over the rows whose keys are in `letterhead`. */
export function headingStart(text: RowText, at: number, letterhead?: ReadonlySet<string>): number {
  const { rows, lexicon } = text;
  const isHeading = (i: number): boolean => {
    const row = rows[i];
    if (!row || hasCue(text, i, 'adjourned', 'signatures', 'next')) return false;
    if (keyOf(text, row) !== '' && letterhead?.has(keyOf(text, row))) return true;
    return at - i <= 2 && isEmphasised(row) && isTitle(row, rows[i + 1], lexicon);
  };
  let from = at;
  while (at - from < t.letterheadRows && isHeading(from - 1)) from--;
  const pageStart = rows[from]?.pageStart ?? from;
  return rows.slice(pageStart, from).every(({ isRunning }) => isRunning) ? pageStart : from;
}

/** The last date that ends a short row of its own directly above a name. */
export function signatureDate(text: RowText, from: number, to: number): RowDate | undefined {
  const isDateLine = (date: RowDate): boolean => {
    const { printed = '' } = text.rows[date.row] ?? {};
    const isNext = [date.row - 1, date.row].some((at) => cuesAt(text, at).cues.includes('next'));
    return !isNext && date.end >= printed.length - 1 && printed.slice(0, date.start).split(' ').length <= t.proseWords;
  };
  const hasName = (at: number): boolean => at < to && cuesAt(text, at).cues.join() === 'names';
  return Array.from({ length: Math.max(0, to - from - t.edgeRows) }, (_, i) => from + t.edgeRows + i)
    .flatMap((at) => (hasName(at + 1) ? cuesAt(text, at).dates : []))
    .findLast(isDateLine);
}

function isApart({ rows }: RowText, at: number): boolean {
  return rows[at]?.pageStart !== at && gapAbove(rows, at) > t.gapEm;
}

/** Where no blank line shows it, the row above is short, ends a sentence or is a signature. */
function startsParagraph(text: RowText, at: number): boolean {
  const [last = -1] = rowsAbove(text, at);
  const [above, printed] = [text.rows[last], text.rows[at]?.printed ?? ''];
  if (!above || isApart(text, at)) return true;
  if (isBroken(above) || /^\p{Ll}/u.test(printed)) return false;
  const isEnded = above.printed.length < t.fullRow || /[^\p{L}\d,;]$/u.test(above.printed.slice(-1));
  return isEnded || isEmphasised(above) || (hasCue(text, last, 'names') && !/ \p{Ll}{1,3}$/u.test(above.printed));
}

/** Without months and weekdays. */
function lettersOf({ rows, lexicon }: RowText, indices: readonly number[]): string {
  const { weekdays } = meetingMatchers(lexicon);
  const words = indices.flatMap((i) => rows[i]?.folded.match(/\p{L}{1,40}/gu) ?? []);
  return words.filter((word) => !weekdays.has(word) && !lexicon.calendar.months.has(word)).join('');
}

function trigrams(letters: string): Trigrams {
  const found = new Set<string>();
  for (let i = 0; i + 3 <= letters.length; i++) found.add(letters.slice(i, i + 3));
  return found;
}
