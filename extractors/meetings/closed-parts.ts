// Finds wording that withholds the text below it. A new meeting would not inherit it, and so would publish that text.
import { isOpening, type Signal, signalOf } from '../languages/closures/signals.ts';
import { isAttendance } from './cues.ts';
import type { Header } from './headers.ts';
import type { RowText, TextRow } from './rows.ts';
import { splitThresholds as t } from './thresholds.ts';

/** Closed business is named above the attendees, or in a running line of the first page. */
export function isMarkedClosed(text: RowText, header: Header): boolean {
  return marksOf(text, header).some((signal) => !isOpening(signal));
}

/** `Confidential` on the current title page, or as the last line before the header, may apply to the rest of the file. */
export function followsMark(text: RowText, header: Header, current: Header): boolean {
  const above = text.rows.slice(current.title, header.from).findLast(({ isRunning }) => !isRunning);
  return (
    marksOf(text, current).some((signal) => signal.kind === 'whole-document' || isBareMarker(signal)) ||
    signalsIn(text, above ? [above] : []).some((signal) => signal.kind !== 'closing' && closesWhatFollows(signal))
  );
}

/** The current meeting has shut the public out, or begun a closed part, and has not opened again above the header. */
export function isStillClosed(text: RowText, header: Header, current: Header): boolean {
  const own = text.rows.slice(Math.max(current.from, header.from - t.searchRows), header.from);
  const last = signalsIn(text, own).findLast((signal) => isOpening(signal) || closesWhatFollows(signal));
  return last !== undefined && !isOpening(last);
}

const isBareMarker = ({ kind, bare }: Signal): boolean => kind === 'marker' && bare;

function closesWhatFollows(signal: Signal): boolean {
  return ['closing', 'closed-part', 'whole-document'].includes(signal.kind) || isBareMarker(signal);
}

function marksOf(text: RowText, { from, rows }: Header): Signal[] {
  const attendance = rows.findIndex((row) => isAttendance(row, text.lexicon));
  const stamps = text.rows.slice(from, text.rows[from]?.pageEnd).filter(({ isRunning }) => isRunning);
  return [
    ...signalsIn(text, attendance < 0 ? rows : rows.slice(0, attendance)),
    // A formula by which each meeting goes into closed session may pass for a running line.
    ...signalsIn(text, stamps).filter(({ kind }) => kind !== 'closing'),
  ];
}

/** A phrase may run on into the next row. */
function signalsIn({ lexicon }: RowText, rows: readonly TextRow[]): Signal[] {
  return rows.flatMap(({ printed }, i) =>
    [`${rows[i - 1]?.printed ?? ''} ${printed}`, printed].flatMap(
      (words) => signalOf(words, lexicon.language.code, 'meta') ?? [],
    ),
  );
}
