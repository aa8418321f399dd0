// Finds where the meetings of a volume start. Splitting one meeting is worse than joining two, so doubt means no split.
import type { Position } from '../../schemas/input.ts';
import type { Layout, Line } from '../layout/model.ts';
import { datesIn, isAttendance, isClosing, isIndex, isProse, isTitle, itemNumber, mentions, timeIn } from './cues.ts';
import { isEarlierAndCited, isEnclosedInAgenda, isEnclosure, isOlder } from './enclosures.ts';
import { isNextEntry } from './entries.ts';
import { firstHeader, type Header, headerAt, keyOf } from './headers.ts';
import { boundaryAbove } from './position.ts';
import { foldedText, type RowText, rowTextOf, wordsOf } from './rows.ts';
import { hasKnownTemplate, listsAttendees, type Signals, scoreOf, signalsOf } from './signals.ts';
import { splitThresholds as t } from './thresholds.ts';

export interface MeetingStart {
  /** Null within newspaper columns, where no horizontal cut separates the meetings. */
  readonly position: Position | null;
  readonly title: Line;
}

interface Contents {
  readonly starts: readonly MeetingStart[];
  readonly enclosure: Line | undefined;
}

const cache = new WeakMap<Layout, Contents>();

/** Where the second and later meetings start, in order. */
export function findBoundaries(layout: Layout): Position[] {
  return laterMeetings(layout).flatMap(({ position }) => position ?? []);
}

/** The same with their titles. A slice is one meeting by definition, since a reviewer may have set its boundaries. */
export function laterMeetings(layout: Layout): readonly MeetingStart[] {
  return contentsOf(layout).starts;
}

/** If the file is an agenda followed only by earlier minutes, their first line. */
export function enclosedMinutes(layout: Layout): Line | undefined {
  return contentsOf(layout).enclosure;
}

function contentsOf(layout: Layout): Contents {
  if (layout.info.slice) return { starts: [], enclosure: undefined };
  const known = cache.get(layout);
  if (known) return known;
  const { headers, isPacket } = findHeaders(rowTextOf(layout));
  const contents = isPacket
    ? { starts: [], enclosure: headers[1]?.rows[0]?.lines[0] }
    : { starts: startsOf(layout, headers.slice(1)), enclosure: undefined };
  cache.set(layout, contents);
  return contents;
}

function startsOf(layout: Layout, headers: readonly Header[]): MeetingStart[] {
  const inColumns = new Set(layout.blocks.flatMap(({ print, lines }) => (print ? lines : [])));
  return headers.flatMap(({ rows, from, title, opensPage }) => {
    const [first, line] = [rows[0]?.lines[0], rows[title - from]?.lines[0]];
    if (!first || !line) return [];
    return [
      { position: !opensPage && inColumns.has(line) ? null : boundaryAbove(layout, first, opensPage), title: line },
    ];
  });
}

/** The header of every meeting, including the first. A cover or preface gives way to the header after it. */
function findHeaders(text: RowText): { headers: Header[]; isPacket: boolean } {
  let current = firstHeader(text);
  const headers = [current];
  let earlier = [current];
  let enclosed: Header | undefined;
  let tried = 0;
  let isAgenda = false;
  for (let at = current.title + 1; at < text.rows.length; at++) {
    const header = headerAt(text, at, Math.max(tried, current.title), earlier);
    if (!header) continue;
    tried = header.from;
    const signals = startSignals(text, header, current, earlier);
    if (!signals) continue;
    const isEnclosed = enclosed?.dates.includes(header.dates[0] ?? '') || isEnclosure(text, header, signals, earlier);
    const isFirst = headers.length === 1;
    const followsNoMeeting =
      !hasProceedings(text, current.title, header.from) ||
      (isFirst && !signals.repeatsTemplate && !isEnclosed && isPreface(text, current, header));
    if (isFirst && isEnclosedInAgenda(text, header, signals, current)) {
      isAgenda = true;
    } else if (followsNoMeeting && !isNextEntry(text, header, earlier)) {
      if (!isFirst) continue;
      headers.pop();
    } else if (isEnclosed) {
      enclosed = header;
      continue;
    }
    headers.push(header);
    [current, earlier, enclosed] = [header, headers.slice(-t.templates), undefined];
  }
  const [first = current, ...later] = headers;
  if (isAgenda)
    return { headers, isPacket: later.length <= t.packetMinutes && later.every((header) => isOlder(header, first)) };
  // With a third meeting, this would be a volume that starts with the newest.
  return {
    headers: later.length === 1 && isEarlierAndCited(text, current, first) ? [first] : headers,
    isPacket: false,
  };
}

/** The evidence for a header, or null if it is too weak to start a meeting. */
function startSignals(text: RowText, header: Header, current: Header, earlier: readonly Header[]): Signals | null {
  const kind = kindOf(header, current);
  if (kind === 'undated' && !(header.opensPage && hasKnownTemplate(text, header, earlier))) return null;
  if (kind === 'sameDay' && !isSecondSitting(text, header, current)) return null;
  const signals = signalsOf(text, header, earlier, kind === 'newDate');
  const isStrong = scoreOf(signals) >= t.score[kind] && isPlausible(signals, kind);
  if (!isStrong && !isNextEntry(text, header, earlier)) return null;
  if (kind === 'newDate' && returnsToCurrent(text, header, current)) return null;
  return isAgendaOrIndex(text, header, signals) ? null : signals;
}

type StartKind = keyof typeof t.score;

function kindOf({ dates, opensPage }: Header, current: Header): StartKind {
  const [date] = dates;
  if (date === undefined) return 'undated';
  if (current.dates.includes(date) && dates.includes(current.dates[0] ?? '')) return 'sameDay';
  return opensPage ? 'newDate' : 'midPage';
}

/** A title alone may be a running header, and an unknown template any kind of paper. */
function isPlausible(signals: Signals, kind: StartKind): boolean {
  const { saysMinutes, repeatsTemplate, hasAttendance, hasOpening, hasFields, restartsItems, restartsPages } = signals;
  const opens = [hasAttendance, hasOpening, hasFields, restartsItems, restartsPages].filter(Boolean).length;
  if (kind === 'undated')
    return (
      opens >= 2 &&
      !signals.continuesPages &&
      (restartsPages || signals.followsClosing || (hasAttendance && restartsItems))
    );
  if (kind === 'sameDay' && !signals.followsClosing && !restartsItems && !restartsPages) return false;
  if (repeatsTemplate) return opens > 0;
  if (kind === 'midPage') return hasAttendance && scoreOf(signals) > t.score.midPage;
  return hasAttendance || (kind === 'newDate' && saysMinutes && (hasOpening || hasFields));
}

/** The next page repeats this title with the current meeting's date: the date here is a misprint or an OCR error. */
function returnsToCurrent(text: RowText, header: Header, current: Header): boolean {
  if (listsAttendees(text, header.rows)) return false;
  const top = text.rows.slice(header.limit, header.limit + header.title - header.from + t.edgeRows);
  const [date] = datesIn(top, text.lexicon);
  return date !== undefined && date === current.dates[0] && top.some((row) => keyOf(text, row) === header.keys.at(-1));
}

function isAgendaOrIndex({ rows, lexicon }: RowText, { from, title }: Header, signals: Signals): boolean {
  const isAgenda =
    !signals.saysMinutes &&
    !signals.hasAttendance &&
    mentions('agenda', foldedText(rows.slice(from, title + t.edgeRows)), lexicon);
  return isAgenda || isIndex(rows.slice(from, rows[from]?.pageEnd), lexicon);
}

/** Another meeting on the same day has its own attendance or opening, and another time or title. */
function isSecondSitting(text: RowText, header: Header, current: Header): boolean {
  const { rows, lexicon } = text;
  const printed = foldedText(header.rows);
  const isAttended = listsAttendees(text, header.rows);
  if (!(isAttended || mentions('opened', printed, lexicon))) return false;
  // A closed session is part of its meeting.
  if (mentions('closedSession', printed, lexicon)) return false;
  const titles = rows.slice(header.title, header.title + t.edgeRows).filter((row) => isTitle(row, undefined, lexicon));
  const hasOtherTitle = titles.some((row) => !wordsOf(current.rows, lexicon).join(' ').includes(keyOf(text, row)));
  const [time, other] = [timeIn(header.rows, lexicon), timeIn(current.rows, lexicon)];
  const hasOtherTime = time === null || other === null ? null : time !== other;
  if (
    isAttended &&
    listsAttendees(text, rows.slice(current.title, Math.min(header.from, current.title + t.openingRows)))
  )
    return hasOtherTime ?? hasOtherTitle;
  const before = rows.slice(Math.max(current.title, header.from - t.closingRows), header.from);
  return hasOtherTime === true && hasOtherTitle && mentions('adjourned', foldedText(before), lexicon);
}

/** A foreword, a covering letter or a summons: it names no attendees, and is not headed as dated minutes. */
function isPreface(text: RowText, first: Header, next: Header): boolean {
  const own = text.rows.slice(first.from, Math.min(next.from, first.from + t.searchRows));
  if (listsAttendees(text, own) || mentions('adjourned', foldedText(own), text.lexicon)) return false;
  const { saysMinutes, restartsItems, hasOpening } = signalsOf(text, first, [], false);
  if (first.dates.length === 0) return own.length < t.searchRows;
  if (!saysMinutes && mentions('agenda', foldedText(first.rows), text.lexicon)) return true;
  return !restartsItems && !hasOpening && own.length < t.openingRows;
}

/** Whether the rows record a meeting, unlike a cover or an index. */
function hasProceedings({ rows, lexicon }: RowText, from: number, to: number): boolean {
  if (to - from > t.searchRows) return true;
  const own = rows.slice(from, to);
  const sentences = own.filter(isProse).length;
  return (
    sentences >= t.sentences ||
    (sentences > 0 && own.some((row) => itemNumber(row, lexicon) !== null)) ||
    own.some((row) => isAttendance(row, lexicon) || isClosing(row, lexicon))
  );
}
