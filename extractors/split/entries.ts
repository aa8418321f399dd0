// Detects meetings whose whole header is one dated line, also where they are too few or too short for the model.
//
//   Jens Hansen    Peder Madsen
//
//   Sognerådsmøde den 11. februar 1952.    ← title
//   1. Andragendet blev bevilget.
import { meetingMatchers } from '../parse/meeting/matchers.ts';
import { hasPhrase } from '../text/phrases/matcher.ts';
import { datesIn, isClosing, isProse, isTitle, itemNumber, mentions, titleNoun } from './cues.ts';
import { type Header, keyOf } from './headers.ts';
import { foldedText, gapAbove, type RowText, type TextRow } from './rows.ts';
import { listsAttendees } from './signals.ts';
import { splitThresholds as t } from './thresholds.ts';

/** Whether the header starts the entry after the last of `earlier`. */
export function isNextEntry(text: RowText, header: Header, earlier: readonly Header[]): boolean {
  const { rows, lexicon } = text;
  const current = earlier.at(-1);
  const [date, previous] = [titleDate(text, header.title), current && titleDate(text, current.title)];
  if (!current || !date || !previous || date <= previous || gapAbove(rows, header.from) <= t.gapEm) return false;
  const before = rows.slice(Math.max(current.title + 1, header.from - t.openingRows), header.from);
  const body = openingOf(text, header.title);
  if (!before.some(isProse) || !body.some(isProse)) return false;
  const top = body.slice(0, t.edgeRows);
  const title = foldedText(rows.slice(header.from, header.title + 1));
  const isSigned = isSignedOff(text, before);
  const isAttended = listsAttendees(text, top);
  const isAnnounced =
    hasPhrase(meetingMatchers(lexicon).next, foldedText(before.slice(isSigned ? -1 : -t.edgeRows))) ||
    mentions('agenda', `${title} ${foldedText(top)}`, lexicon);
  if (isAnnounced && !isAttended) return false;
  const restarts = top.some((row) => itemNumber(row, lexicon) === 1);
  const cues = [isSigned, isAttended, restarts].filter(Boolean).length;
  if (earlier.some((other) => wordingOf(text, other) === wordingOf(text, header))) return cues > 0;
  return cues > 1 && (isAttended || hasPhrase(meetingMatchers(lexicon).held, title));
}

/** An opening sentence may run over two rows. */
function titleDate({ rows, lexicon }: RowText, at: number): string | undefined {
  const row = rows[at];
  if (!row || !isTitle(row, rows[at + 1], lexicon)) return undefined;
  const sentence = rows.slice(at, at + 2);
  return datesIn(hasPhrase(meetingMatchers(lexicon).held, row.folded) ? sentence : [row], lexicon)[0];
}

/** The first rows below a title, up to the next dated one. In a calendar of meetings there are none. */
function openingOf(text: RowText, title: number): TextRow[] {
  const below = text.rows.slice(title + 1, title + 1 + t.closingRows);
  const end = below.findIndex((_, i) => titleDate(text, title + 1 + i) !== undefined);
  return end < 0 ? below : below.slice(0, end);
}

/** The first word and the name of the meeting. The rest of the line, such as the place, varies. */
function wordingOf(text: RowText, { title }: Header): string {
  const row = text.rows[title];
  return row ? `${keyOf(text, row).split(' ')[0]} ${titleNoun(row, text.lexicon)}` : '';
}

/** The rows end in a closing or in signatures, which are bare names. */
function isSignedOff({ lexicon }: RowText, rows: readonly TextRow[]): boolean {
  const worded = rows.filter(({ printed }) => /\p{L}/u.test(printed));
  const last = worded.findLastIndex(({ printed }) => /\d|:|(?:^| )\p{Ll}/u.test(printed));
  const names = worded.slice(last + 1).flatMap(({ printed }) => printed.split(' '));
  return names.length >= t.signatureWords || worded.slice(-t.edgeRows).some((row) => isClosing(row, lexicon));
}
