// Detects minutes that are quoted in, or appended to, those of another meeting.
import { withoutLetterSpacing } from '../text/normalisation.ts';
import { datesIn, isAppendixLabel, itemNumber, mentions } from './cues.ts';
import type { Header } from './headers.ts';
import { foldedText, type RowText, type TextRow } from './rows.ts';
import { listsAttendees, type Signals } from './signals.ts';
import { splitThresholds as t } from './thresholds.ts';

const millisecondsPerDay = 86_400_000;

/** `earlier` are the headers of the latest meetings; the last is the one that would enclose these minutes. */
export function isEnclosure(text: RowText, header: Header, signals: Signals, earlier: readonly Header[]): boolean {
  const { rows, lexicon } = text;
  const [previous, host] = [earlier.at(-2), earlier.at(-1)];
  const isLabelled = ({ from, title }: Header): boolean =>
    rows.slice(from, title + 1).some((row) => isAppendixLabel(row, lexicon));
  if (!host) return false;
  if (isLabelled(header) && !isLabelled(host)) return true;
  const age = daysBetween(header, host);
  // A meeting cannot enclose the minutes of a later one.
  if (age < 0) return false;
  if (isIntroduced(text, header)) return true;
  if (!(age > 0)) return false;
  if (!signals.followsClosing && (!header.opensPage || resumesNumbering(text, header, host))) return true;
  if (isCalledAttachment(text, header, host)) return true;
  const isNewestFirst = previous !== undefined && daysBetween(host, previous) > 0;
  if (previous && !isNewestFirst && isEarlierAndCited(text, header, host)) return true;
  return !signals.repeatsTemplate && !isNewestFirst && age <= t.enclosureDays;
}

/** Whether `first` heads an agenda, and `header` the minutes of an earlier meeting. */
export function isEnclosedInAgenda(text: RowText, header: Header, signals: Signals, first: Header): boolean {
  const { lexicon } = text;
  const says = (kind: 'agenda' | 'minutes') => (row: TextRow) =>
    mentions(kind, withoutLetterSpacing(row.folded), lexicon);
  const title = first.rows.find((row) => says('agenda')(row) || says('minutes')(row));
  if (!title || says('minutes')(title) || !isOlder(header, first)) return false;
  // Minutes may open with their own agenda, on which a later date comes first.
  const ownDates = datesIn(
    first.rows.filter((row) => !says('minutes')(row)),
    lexicon,
  );
  if (ownDates.includes(header.dates[0] ?? '')) return false;
  return signals.saysMinutes || (signals.hasAttendance && !listsAttendees(text, first.rows));
}

export function isOlder(header: Header, other: Header): boolean {
  return daysBetween(header, other) > 0;
}

/** Whether the host's text names the date of these older minutes, as it does when it approves or receives them. */
export function isEarlierAndCited({ rows, lexicon }: RowText, header: Header, host: Header): boolean {
  const body = rows.slice(host.from, Math.min(header.from, host.from + t.searchRows));
  return daysBetween(header, host) > 0 && datesIn(body, lexicon).includes(header.dates[0] ?? '');
}

/** NaN if either has no date. */
function daysBetween(one: Header, other: Header): number {
  return (Date.parse(other.dates[0] ?? '') - Date.parse(one.dates[0] ?? '')) / millisecondsPerDay;
}

/** "The following minutes were read:", or `Appendix A` directly above or on a sheet of its own. */
function isIntroduced({ rows, lexicon }: RowText, { from, opensPage }: Header): boolean {
  const above = rows[from - 1];
  if (!above) return false;
  if (above.folded.endsWith(':') && above.folded.split(' ').length >= t.proseWords) return true;
  if (!opensPage) return isAppendixLabel(above, lexicon);
  return (
    from - above.pageStart <= t.edgeRows &&
    rows.slice(above.pageStart, from).some((row) => isAppendixLabel(row, lexicon))
  );
}

/** "The minutes of 4 May are at Appendix A." */
function isCalledAttachment({ rows, lexicon }: RowText, header: Header, host: Header): boolean {
  const body = rows.slice(host.from, Math.min(header.from, host.from + t.searchRows));
  return body.some((row, i) => {
    if (!mentions('appendix', row.folded, lexicon)) return false;
    const near = body.slice(Math.max(0, i - 1), i + 2);
    return datesIn(near, lexicon).includes(header.dates[0] ?? '') && mentions('minutes', foldedText(near), lexicon);
  });
}

/** Items 1 to 4, the header, items 1 and 2, then item 5. */
function resumesNumbering({ rows, lexicon }: RowText, header: Header, host: Header): boolean {
  const numbers = (from: number, to: number): number[] =>
    rows.slice(from, to).flatMap((row) => itemNumber(row, lexicon) ?? []);
  const last = numbers(Math.max(host.from, header.from - t.openingRows), header.from).at(-1);
  const next = numbers(header.title, header.title + t.searchRows).find((number, i) => number !== i + 1);
  return last !== undefined && next === last + 1;
}
