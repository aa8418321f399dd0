// Finds what may be the header of a meeting.
//
//   Eastby Parish Council            ← from
//   Minutes of the annual meeting    ← title
//   4 May 1987, Village Hall
//   Present: …                       ← last row
//   1. Apologies
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import {
  datesIn,
  isAppendixLabel,
  isAttendance,
  isClosing,
  isEmphasised,
  isProse,
  isTitle,
  itemNumber,
  mentions,
} from './cues.ts';
import { frontMatterEnd } from './front-matter.ts';
import { cuesAt, hasCue } from './model/row-cues.ts';
import { foldedText, gapAbove, isInFooter, keyOf, type RowText, type TextRow } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface Header {
  /** Row indices. Its date and attendance are before `limit`. */
  readonly from: number;
  readonly title: number;
  readonly limit: number;
  readonly rows: readonly TextRow[];
  readonly opensPage: boolean;
  /** Those from the title on come first: a letterhead often has the date of dispatch. */
  readonly dates: readonly string[];
  /** The keys of its rows down to the title. */
  readonly keys: readonly string[];
}

/** The header whose title is this row, if it starts after the row `after`. `earlier` are the latest meetings'. */
export function headerAt(text: RowText, title: number, after: number, earlier: readonly Header[]): Header | null {
  const { rows, lexicon } = text;
  const row = rows[title];
  if (!row || isInFooter(text, title)) return null;
  const isHigh = title - row.pageStart <= t.letterheadRows;
  if (!isHigh && !(mayBeDated(rows, title) && standsOut(rows, title))) return null;
  if (!isTitle(row, rows[title + 1], lexicon) && !(title === row.pageStart && isKnownTitle(text, row, earlier)))
    return null;
  if (isVolumeHeading(text, title)) return null;
  const from = letterheadStart(text, title, earlier);
  const isKnown = isKnownTitle(text, row, earlier);
  const isRepeatedBefore = (end: number): boolean => {
    const below = rows.slice(title + 1, Math.min(title + t.headerRows, end));
    const at = below.findIndex((own) => isKnownTitle(text, own, earlier));
    // A short meeting may fit between the two titles.
    return at >= 0 && !below.slice(0, at).some(isProse);
  };
  // Where meetings are typed continuously, even bare names above a known title end the previous one.
  const isContinuous = isKnown && earlier.some((header) => !header.opensPage);
  const endsPrevious = (own: TextRow): boolean =>
    isBodyText(text, own) ||
    (isContinuous && !own.isRunning && keyOf(text, own) !== '' && !isAppendixLabel(own, lexicon));
  const above = isHigh ? rows.slice(row.pageStart, from) : [];
  const opensPage = isHigh && !above.some(endsPrevious) && !holdsParagraph(above);
  if ((opensPage ? row.pageStart : from) <= after) return null;
  if (opensPage)
    return isKnown || !isRepeatedBefore(row.pageEnd) ? headerOf(text, row.pageStart, title, row.pageEnd) : null;
  if (!mayBeDated(rows, title)) return null;
  if (!isKnown && (!isMidPageTitle(text, title) || isRepeatedBefore(row.pageEnd))) return null;
  // A footer or a signature must not borrow the date and attendance of the meeting on the next page.
  return headerOf(text, from, title, isKnown && !isRepeatedBefore(Infinity) ? rows.length : row.pageEnd);
}

/** The top of the first page after the front matter, with or without a title. */
export function firstHeader(text: RowText): Header {
  const from = frontMatterEnd(text);
  return headerOf(text, from, titleFrom(text, from), text.rows[from]?.pageEnd ?? 0);
}

/** A year that was cut from a book at a page break: its first rows neither name a meeting nor list attendees. */
export function startsWithinMeeting(text: RowText, { from, title }: Header): boolean {
  return !text.rows
    .slice(from, title + t.edgeRows)
    .some(
      (row, i) =>
        isEmphasised(row) || hasCue(text, from + i, 'minutes', 'meeting', 'held', 'agenda', 'attendance', 'field'),
    );
}

/** The header of a meeting that opens at a row, with any running header or letterhead above it. */
export function headerFrom(text: RowText, at: number, first: Header): Header {
  const { rows } = text;
  const pageStart = rows[at]?.pageStart ?? at;
  const isLetterhead = (row: TextRow): boolean =>
    row.isRunning || (!isBodyText(text, row) && (isEmphasised(row) || ['', ...first.keys].includes(keyOf(text, row))));
  const opensPage = at - pageStart <= t.letterheadRows && rows.slice(pageStart, at).every(isLetterhead);
  // Below an opening sentence or a dated heading, a title is another meeting's.
  const isOpening =
    cuesAt(text, at).cues.includes('meeting') ||
    hasPhrase(meetingMatchers(text.lexicon).held, foldedText(rows.slice(at, at + 2)));
  const title = isOpening ? at : titleFrom(text, at);
  return headerOf(text, opensPage ? pageStart : at, title, opensPage ? (rows[at]?.pageEnd ?? at) : rows.length);
}

/** The title below a letterhead, or else the row itself. */
function titleFrom(text: RowText, from: number): number {
  const { rows, lexicon } = text;
  const top = rows.slice(from, Math.min(rows[from]?.pageEnd ?? 0, from + t.letterheadRows + 1));
  const title = top.findIndex((row, at) => isTitle(row, top[at + 1], lexicon) && !isVolumeHeading(text, from + at));
  const isInHeader =
    title > 0 && !top.slice(0, title).some((row) => isBodyText(text, row) || isAttendance(row, lexicon));
  return isInHeader ? from + title : from;
}

/** An undated running header, with the title of a meeting below it. */
function isVolumeHeading({ rows, lexicon }: RowText, at: number): boolean {
  const row = rows[at];
  if (!row?.isRunning) return false;
  const below = rows.slice(at + 1, Math.min(at + t.headerRows, row.pageEnd));
  const title = below.findIndex(
    (own, i) =>
      isTitle(own, below[i + 1], lexicon) &&
      (mentions('minutes', own.folded, lexicon) || datesIn([own], lexicon).length > 0),
  );
  if (title < 0 || datesIn([row, ...below.slice(0, title)], lexicon).length > 0) return false;
  return !below.slice(0, title).some((own) => isAttendance(own, lexicon));
}

export function headerOf(text: RowText, from: number, title: number, limit: number): Header {
  const { rows, lexicon } = text;
  const below = rows.slice(title, Math.min(title + t.headerRows, limit));
  const end = below.findIndex((row, i) => i > 0 && isItemHeading(text, row));
  const own = rows.slice(from, title + (end < 0 ? below.length : end));
  const dates = [...datesIn(own.slice(title - from), lexicon), ...datesIn(own.slice(0, title - from), lexicon)];
  // `Minutes of the continued meeting of 4 May⏎11 May` are those of the later day, unlike those of `4 May, continued to 11 May`.
  const heading = (dates[0] ?? '') < (dates[1] ?? '') ? headingOf(text, { from, title, rows: own }) : [];
  const [lead = ''] = heading[0]?.folded.split(/\d/u) ?? [];
  if (mentions('resumed', lead, lexicon) && datesIn(heading, lexicon).length === 2) dates.shift();
  const keys = rows.slice(from, title + 1).map((row) => keyOf(text, row));
  return { from, title, limit, rows: own, opensPage: rows[from]?.pageStart === from, dates, keys };
}

/** The rows of a header from its title on, before the first sentence or attendee. */
export function headingOf(
  { lexicon }: RowText,
  { from, title, rows }: Pick<Header, 'from' | 'title' | 'rows'>,
): TextRow[] {
  const own = rows.slice(title - from, title - from + t.headerRows / 2);
  const end = own.findIndex(
    (row, i) => i > 0 && (isProse(row) || isAttendance(row, lexicon) || mentions('opened', row.folded, lexicon)),
  );
  return end < 0 ? own : own.slice(0, end);
}

function isKnownTitle(text: RowText, row: TextRow, earlier: readonly Header[]): boolean {
  const key = keyOf(text, row);
  return key !== '' && earlier.some((header) => header.keys.at(-1) === key);
}

/** A title is emphasised, or is among the first two rows of a paragraph. */
function standsOut(rows: readonly TextRow[], at: number): boolean {
  return rows.slice(at - 1, at + 1).some((row, i) => gapAbove(rows, at - 1 + i) > t.gapEm || isEmphasised(row));
}

/** A quick test that spares most rows the search for phrases. */
function mayBeDated(rows: readonly TextRow[], at: number): boolean {
  return rows.slice(Math.max(0, at - t.edgeRows), at + t.headerRows).some(({ mayHaveYear }) => mayHaveYear);
}

/** Excludes the last lines of the meeting above, such as "Secretary to the Board". */
function isMidPageTitle({ rows, lexicon }: RowText, at: number): boolean {
  const [row, ...below] = rows.slice(at, at + t.headerRows / 2);
  if (!row) return false;
  const gap = Math.max(gapAbove(rows, at), 2 * t.gapEm);
  if (below.some((own, i) => gapAbove(rows, at + i + 1) > gap && isTitle(own, below[i + 1], lexicon))) return false;
  const opening = rows.slice(at, at + 2);
  if (isEmphasised(row) || mentions('minutes', row.folded, lexicon)) return true;
  return (
    gapAbove(rows, at) > t.gapEm &&
    (hasPhrase(meetingMatchers(lexicon).held, foldedText(opening)) || datesIn([row], lexicon).length > 0)
  );
}

/** A bare number before a word may be that of a house. */
export function isItemHeading({ lexicon }: RowText, row: TextRow): boolean {
  return !/^\d{1,9} \p{L}/u.test(row.folded) && itemNumber(row, lexicon) !== null;
}

/** `3 Approval of the minutes of 7 March`, between items 2 and 4. */
export function isNumberedItem({ rows, lexicon }: RowText, { from, title }: Header, host: Header): boolean {
  const numbersIn = (start: number, end: number): number[] =>
    rows.slice(start, end).flatMap((row) => itemNumber(row, lexicon) ?? []);
  const own = numbersIn(Math.max(from - 1, title - t.edgeRows), title + t.edgeRows);
  const last = numbersIn(Math.max(host.title, title - t.openingRows), title + 1).at(-1);
  const [next] = numbersIn(title + 1, title + t.openingRows);
  return last !== undefined && next === last + 1 && (own.includes(last) || own.includes(next));
}

/** `1. Adoption of minutes`, with its number just before it: the text names an earlier meeting as a header would. */
export function isItemTitle(text: RowText, { title, opensPage }: Pick<Header, 'title' | 'opensPage'>): boolean {
  const above = text.rows.slice(Math.max(0, title - t.edgeRows), title);
  const number = above.findLastIndex((row) => !row.mayHaveYear && /(?:^|, )\d{1,2}\.(?: \p{Lu}|$)/u.test(row.printed));
  const endsItem = (row: TextRow, i: number): boolean =>
    isProse(row) ||
    isClosing(row, text.lexicon) ||
    cuesAt(text, title - above.length + number + i).cues.join() === 'names';
  return !opensPage && number >= 0 && !above.slice(number).some(endsItem);
}

function isBodyText(text: RowText, row: TextRow): boolean {
  return isProse(row) || isClosing(row, text.lexicon) || (/^\d/u.test(row.folded) && isItemHeading(text, row));
}

/** Several long rows of plain type in succession are no letterhead, even if no sentence ends in them. */
function holdsParagraph(rows: readonly TextRow[]): boolean {
  const isText = ({ isRunning, printed, lines }: TextRow): boolean =>
    !isRunning && lines.length === 1 && !lines[0].bold && printed.length >= 2 * t.fullRow && /\p{Ll}/u.test(printed);
  return rows.some((_, i) => rows.slice(i, i + t.paragraphRows).filter(isText).length === t.paragraphRows);
}

/** Extends a header upwards over rows that earlier headers have above their title, and over adjoining headings. */
function letterheadStart(text: RowText, title: number, earlier: readonly Header[]): number {
  const { rows } = text;
  const known = new Set(earlier.flatMap((header) => header.keys.slice(0, -1)));
  const limit = Math.max(rows[title]?.pageStart ?? 0, title - t.letterheadRows);
  const outside = rows.slice(limit, title).findLastIndex((row, i) => {
    if (known.has(keyOf(text, row))) return false;
    return !isEmphasised(row) || isBodyText(text, row) || gapAbove(rows, limit + i + 1) > 2 * t.gapEm;
  });
  return limit + outside + 1;
}
