// Finds where the meetings of a volume start. Splitting one meeting is worse than joining two, so doubt means no split.
import type { Position } from '../../schemas/input.ts';
import type { Layout, Line } from '../layout/model.ts';
import { datesIn, isAttendance, isClosing, isIndex, isProse, isTitle, itemNumber, mentions, timeIn } from './cues.ts';
import { isEarlierAndCited, isEnclosedInAgenda, isEnclosure, isOlder } from './enclosures.ts';
import { isNextEntry } from './entries.ts';
import { firstHeader, type Header, headerAt, keyOf } from './headers.ts';
import { installedModel } from './model/installed.ts';
import type { SplitModel } from './model/linear.ts';
import { cuesAt } from './model/row-cues.ts';
import { isWordedAlike, type LearnedHeader, learnedHeaders, minuteBookEntries } from './openings.ts';
import { boundaryAbove } from './position.ts';
import { foldedText, type RowText, rowTextOf, type TextRow, wordsOf } from './rows.ts';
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
  readonly suspected: readonly MeetingStart[];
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

/** Where further meetings seem to start in a file that is not split for want of evidence. */
export function suspectedMeetings(layout: Layout): readonly MeetingStart[] {
  return contentsOf(layout).suspected;
}

/** If the file is an agenda followed only by earlier minutes, their first line. */
export function enclosedMinutes(layout: Layout): Line | undefined {
  return contentsOf(layout).enclosure;
}

function contentsOf(layout: Layout): Contents {
  if (layout.info.slice) return { starts: [], enclosure: undefined, suspected: [] };
  const known = cache.get(layout);
  if (known) return known;
  const { headers, isPacket, suspected } = findHeaders(rowTextOf(layout), installedModel());
  const contents = {
    starts: isPacket ? [] : startsOf(layout, headers.slice(1)),
    enclosure: isPacket ? headers[1]?.rows[0]?.lines[0] : undefined,
    suspected: startsOf(layout, suspected),
  };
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

interface Headers {
  /** Of every meeting, including the first. */
  readonly headers: readonly Header[];
  /** The file is an agenda, and the later headers are those of the minutes that it encloses. */
  readonly isPacket: boolean;
}

/** `suspected` are the openings that are too doubtful to split a file, if there are no others. */
export function findHeaders(text: RowText, model: SplitModel): Headers & { readonly suspected: readonly Header[] } {
  const first = firstHeader(text);
  const learned = learnedHeaders(text, first, model);
  const entries = minuteBookEntries(text, first, learned);
  if (entries) return { headers: withFirst(text, first, entries), isPacket: false, suspected: [] };
  const found = titledMeetings(text, first, learned, t.sureOpening);
  if (found.headers.length > 1 || learned.every(({ probability }) => probability < t.possibleOpening))
    return { ...found, suspected: [] };
  const laterFrom = (probability: number): Header[] => {
    const { headers, isPacket } = titledMeetings(text, first, learned, probability);
    return isPacket ? [] : headers.slice(1);
  };
  const possible = laterFrom(t.possibleOpening);
  const isPlain = possible.length === 0 || possible.length >= t.possibleOpenings;
  return { ...found, suspected: isPlain ? possible : laterFrom(t.likelyOpening) };
}

/** The meetings of a minute book. Its own heading gives way to the first of them. */
function withFirst(text: RowText, first: Header, entries: readonly LearnedHeader[]): Header[] {
  const headers = [first];
  for (const header of entries) {
    const current = headers.at(-1) ?? first;
    if (header.from <= current.title) continue;
    if (current === first && !header.followsSignatures && !hasProceedings(text, first.title, header.from))
      headers.pop();
    headers.push(header);
  }
  return headers;
}

/**
 * The meetings that have a title with enough evidence, or a learned opening of at least `probability`. A cover or
 * preface gives way to the header after it.
 */
function titledMeetings(text: RowText, start: Header, learned: readonly LearnedHeader[], probability: number): Headers {
  const openings = new Map(learned.map((header) => [header.title, header]));
  let current = start;
  const headers = [current];
  let earlier = [current];
  let enclosed: Header | undefined;
  let tried = 0;
  let isAgenda = false;
  for (let at = current.title + 1; at < text.rows.length; at++) {
    const titled = headerAt(text, at, Math.max(tried, current.title), earlier);
    tried = titled?.from ?? tried;
    const ruled = titled && startSignals(text, titled, current, earlier, false);
    const opening = openings.get(at);
    // Once there is a second meeting, a further one with the same wording needs less.
    const isSure =
      opening !== undefined &&
      opening.from > current.title &&
      (opening.followsSignatures || (opening.opensPage && isOlder(current, opening))) &&
      (opening.probability >= probability ||
        (opening.isChosen && headers.length > 1 && hasKnownTemplate(text, opening, earlier)));
    const header = ruled ? titled : isSure ? opening : null;
    const signals = ruled ?? (header && startSignals(text, header, current, earlier, true));
    if (!header || !signals) continue;
    tried = Math.max(tried, header.from);
    const isEntry = isSure && opening.followsSignatures && (!opening.opensPage || signals.repeatsTemplate);
    const isEnclosed = enclosed?.dates.includes(header.dates[0] ?? '') || isEnclosure(text, header, signals, earlier);
    const isFirst = headers.length === 1;
    const followsNoMeeting =
      !hasProceedings(text, current.title, header.from) ||
      (isFirst && !signals.repeatsTemplate && !isEnclosed && isPreface(text, current, header));
    if (isFirst && isEnclosedInAgenda(text, header, signals, current)) {
      isAgenda = true;
    } else if (followsNoMeeting && !isEntry && !isNextEntry(text, header, earlier)) {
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

/** The evidence for a header, or null if it starts no meeting. A learned one needs less. */
function startSignals(
  text: RowText,
  header: Header,
  current: Header,
  earlier: readonly Header[],
  isLearned: boolean,
): Signals | null {
  const kind = kindOf(header, current);
  if (!isLearned && kind === 'undated' && !(header.opensPage && hasKnownTemplate(text, header, earlier))) return null;
  if (kind === 'sameDay' && !isSecondSitting(text, header, current)) return null;
  const signals = signalsOf(text, header, earlier, kind === 'newDate');
  const isStrong = scoreOf(signals) >= t.score[kind] && isPlausible(signals, kind);
  // The approval of earlier minutes reads much like an opening.
  const isSupported =
    isLearned &&
    (signals.repeatsTemplate ||
      isWordedAlike(text, header, current) ||
      (isOlder(current, header) && (signals.hasAttendance || signals.hasOpening)));
  if (!isStrong && !isSupported && !isNextEntry(text, header, earlier)) return null;
  if (!signals.hasAttendance && isItemTitle(text, header)) return null;
  if (kind === 'newDate' && returnsToCurrent(text, header, current)) return null;
  return isAgendaOrIndex(text, header, signals) || (isLearned && isAnnounced(text, header)) ? null : signals;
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

/** `1. Adoption of minutes`, with its number just before it: the text names an earlier meeting as a header would. */
function isItemTitle(text: RowText, { title, opensPage }: Header): boolean {
  const above = text.rows.slice(Math.max(0, title - t.edgeRows), title);
  const number = above.findLastIndex((row) => !row.mayHaveYear && /(?:^|, )\d{1,2}\.(?: \p{Lu}|$)/u.test(row.printed));
  const endsItem = (row: TextRow, i: number): boolean =>
    isProse(row) ||
    isClosing(row, text.lexicon) ||
    cuesAt(text, title - above.length + number + i).cues.join() === 'names';
  return !opensPage && number >= 0 && !above.slice(number).some(endsItem);
}

/** `Next meeting` stands directly above, and nobody is listed as present. */
function isAnnounced(text: RowText, { from, rows }: Header): boolean {
  const near = foldedText(text.rows.slice(from - 1, from + 1).filter((row) => !isProse(row) && !row.mayHaveYear));
  return mentions('next', near, text.lexicon) && !listsAttendees(text, rows);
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
