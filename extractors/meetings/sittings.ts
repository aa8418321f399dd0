// Tells another meeting on the same day from a further part of the current one.

import { blanked } from '#extractors/languages/closures/harmless.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { followsMark, isMarkedClosed, isStillClosed } from './closed-parts.ts';
import {
  datesIn,
  fieldCount,
  isAttendance,
  isClosing,
  isEmphasised,
  isProse,
  isTitle,
  mentions,
  timeIn,
} from './cues.ts';
import { type Header, headingOf } from './headers.ts';
import { foldedText, keyOf, type RowText, type TextRow, wordsOf } from './rows.ts';
import { listsAttendees } from './signals.ts';
import { splitThresholds as t } from './thresholds.ts';

/** Another meeting on the same day has its own attendance or opening, and another time or title. */
export function isSecondSitting(text: RowText, header: Header, current: Header): boolean {
  const { rows, lexicon } = text;
  const isAttended = listsAttendees(text, header.rows);
  if (!(isAttended || mentions('opened', foldedText(header.rows), lexicon))) return false;
  if (isClosedPart(text, header, current)) return false;
  const [time, other] = [timeIn(header.rows, lexicon), timeIn(current.rows, lexicon)];
  const hasOtherTime = time === null || other === null ? null : time !== other;
  if (
    isAttended &&
    listsAttendees(text, rows.slice(current.title, Math.min(header.from, current.title + t.openingRows)))
  )
    return hasOtherTime ?? hasOtherTitle(text, header, current);
  const before = foldedText(rowsBefore(text, header, current));
  return hasOtherTime === true && hasOtherTitle(text, header, current) && mentions('adjourned', before, lexicon);
}

/**
 * Minutes that are headed with an hour of their own, on a new page, after the end of the current ones. They need neither
 * attendees, as a meeting may be cancelled, nor new page numbers, as a clerk may number the day's pages together.
 */
export function hasOwnTitlePage(text: RowText, header: Header, current: Header): boolean {
  const { rows, lexicon } = text;
  const title = rows[header.title];
  if (!header.opensPage || !title || !isEmphasised(title) || !mentions('minutes', title.folded, lexicon)) return false;
  const [time, other] = [header, current].map((each) => hourOf(text, each));
  if (time === null || other === null) return false;
  // Two bodies may be called for the same hour.
  const isAttended = listsAttendees(text, header.rows);
  if (time === other && !(isAttended && !title.isRunning && hasOtherTitle(text, header, current))) return false;
  const isSigned = rowsBefore(text, header, current).some(({ folded }) => mentions('signatures', folded, lexicon));
  if (!isAttended && !isSigned) return false;
  if (!followsEnd(text, header, current) || isResumed(text, header)) return false;
  if (isClosedPart(text, header, current)) return false;
  if (saysClosed(text, header.rows)) return true;
  return ![current, header].some((each) => isMarkedClosed(text, each)) && !isStillClosed(text, header, current);
}

/** A second sitting needs no sign of the first one's end, if each has its attendees and this one is titled as other minutes. */
export function hasOwnHeading(text: RowText, header: Header, current: Header): boolean {
  const title = text.rows[header.title];
  const heading = headingOf(text, header);
  return (
    title !== undefined &&
    (header.opensPage || isEmphasised(title)) &&
    heading.some((row) => !row.isRunning && !isProse(row) && mentions('minutes', row.folded, text.lexicon)) &&
    [header, current].every(({ rows }) => rows.some((row) => isAttendance(row, text.lexicon))) &&
    hasOtherTitle(text, header, current) &&
    !isResumed(text, header) &&
    ![current, header].some((each) => isMarkedClosed(text, each)) &&
    !isStillClosed(text, header, current)
  );
}

/** The time beside the date of a heading, alone or with a label. Below a running header, the page's text has other times. */
function hourOf(text: RowText, header: Header): string | null {
  const { lexicon } = text;
  const heading = headingOf(text, header);
  const statesHour = (row: TextRow): boolean =>
    (row.isRunning || !heading[0]?.isRunning) &&
    (datesIn([row], lexicon).length > 0 || keyOf(text, row) === '' || fieldCount([row], lexicon) > 0);
  return timeIn(heading.filter(statesHour), lexicon);
}

/**
 * A closed session is part of its meeting, also if it only repeats the title. But a meeting may open in public after
 * another has ended, and go into closed session once its attendees are listed.
 */
function isClosedPart(text: RowText, header: Header, current: Header): boolean {
  if (followsMark(text, header, current)) return true;
  // "The meeting closed at 8.40" may be among the rows of a short meeting's header.
  const words = foldedText(header.rows);
  const ends = findPhrases(meetingMatchers(text.lexicon).closed, words).filter(
    ({ end }) => /^ (?:\p{L}{2,3} )?\d/u.test(words.slice(end, end + 6)) || /\d$/u.test(words.slice(0, end)),
  );
  if (!mentions('closedSession', blanked(words, ends), text.lexicon))
    return !hasOtherTitle(text, header, current) && isStillClosed(text, header, current);
  const attendance = header.rows.findIndex((row) => isAttendance(row, text.lexicon));
  if (!header.opensPage || attendance < 0 || saysClosed(text, header.rows.slice(0, attendance + 1))) return true;
  if ([current, header].some((each) => isMarkedClosed(text, each))) return true;
  return !followsEnd(text, header, current) || isResumed(text, header);
}

/** The current meeting is closed or signed above the header. If it went into closed session, it was adjourned after that. */
function followsEnd(text: RowText, header: Header, current: Header): boolean {
  const { rows, lexicon } = text;
  if (!rowsBefore(text, header, current).some((row) => isClosing(row, lexicon))) return false;
  const own = rows.slice(Math.max(current.from, header.from - t.searchRows), header.from);
  const adjourned = own.findLastIndex(({ folded }) => mentions('adjourned', folded, lexicon));
  return !saysClosed(text, own.slice(Math.max(0, adjourned)));
}

/** `Minutes of the Council (continued)`, `Reconvened Meeting`. With a second date, it resumes the meeting of another day. */
function isResumed(text: RowText, header: Header): boolean {
  const { lexicon } = text;
  const heading = headingOf(text, header);
  return mentions('resumed', foldedText(heading), lexicon) && new Set(datesIn(heading, lexicon)).size < 2;
}

function hasOtherTitle(text: RowText, { title }: Header, current: Header): boolean {
  const { rows, lexicon } = text;
  const words = wordsOf(current.rows, lexicon).join(' ');
  return rows
    .slice(title, title + t.edgeRows)
    .some((row) => isTitle(row, undefined, lexicon) && !words.includes(keyOf(text, row)));
}

function saysClosed({ lexicon }: RowText, rows: readonly TextRow[]): boolean {
  return mentions('closedSession', foldedText(rows), lexicon);
}

function rowsBefore({ rows }: RowText, header: Header, current: Header): readonly TextRow[] {
  return rows.slice(Math.max(current.title, header.from - t.closingRows), header.from);
}
