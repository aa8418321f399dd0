// Finds where the meetings of a volume start. Splitting one meeting is worse than joining two, so doubt means no split.
import type { Position } from '#schemas/edits/input.ts';
import type { Layout, Line } from '../layout/model.ts';
import { datesIn, isEmphasised, isIndex, isProse, mentions } from './cues.ts';
import { isEarlierAndCited, isEnclosedInAgenda, isEnclosure, isOlder } from './enclosures.ts';
import { hasProceedings } from './front-matter.ts';
import { firstHeader, type Header, headerAt, isItemTitle, isNumberedItem } from './headers.ts';
import { withoutInnerHeadings } from './inner-headings.ts';
import { outsideListedItems } from './listed-items.ts';
import { withRecurring } from './merge.ts';
import { installedModel } from './model/installed.ts';
import type { SplitModel } from './model/linear.ts';
import { isWordedAlike, type LearnedHeader, learnedHeaders, minuteBookEntries, withFirst } from './openings.ts';
import { boundaryAbove } from './position.ts';
import { recurringOpenings } from './recurrence.ts';
import { foldedText, keyOf, type RowText, rowTextOf } from './rows.ts';
import { hasKnownTemplate, listsAttendees, type Signals, scoreOf, signalsOf } from './signals.ts';
import { hasOwnHeading, hasOwnTitlePage, isSecondSitting } from './sittings.ts';
import { splitThresholds as t } from './thresholds.ts';
import { wholeMinutes } from './whole-minutes.ts';

export interface MeetingStart {
  /** Null within columns that are read side by side, such as two languages, where no cut separates the meetings. */
  readonly position: Position | null;
  readonly title: Line;
}

interface Contents {
  readonly firstRow: number;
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
  return layout.info.slice ? [] : contentsOf(layout).starts;
}

/** The other dated openings that a file or slice still holds: doubtful ones, enclosed minutes, and removed boundaries. */
export function suspectedMeetings(layout: Layout): readonly MeetingStart[] {
  return contentsOf(layout).suspected;
}

/** If the file is an agenda followed only by earlier minutes, their first line. */
export function enclosedMinutes(layout: Layout): Line | undefined {
  return layout.info.slice ? undefined : contentsOf(layout).enclosure;
}

/** The index of the row at which the first meeting opens. */
export function firstOpeningRow(layout: Layout): number {
  return contentsOf(layout).firstRow;
}

function contentsOf(layout: Layout): Contents {
  const known = cache.get(layout);
  if (known) return known;
  const text = rowTextOf(layout);
  const { headers, isPacket, suspected } = outsideListedItems(findHeaders(text, installedModel()), text, layout);
  const later = startsOf(layout, headers.slice(1));
  const contents = {
    firstRow: headers[0]?.from ?? 0,
    starts: isPacket ? [] : later,
    enclosure: isPacket ? headers[1]?.rows[0]?.lines[0] : undefined,
    suspected: later.length > 0 ? later : startsOf(layout, suspected),
  };
  cache.set(layout, contents);
  return contents;
}

function startsOf(layout: Layout, headers: readonly Header[]): MeetingStart[] {
  const inColumns = new Set(layout.blocks.flatMap(({ print, lines }) => (print ? lines : [])));
  return headers.flatMap(({ rows, from, title, opensPage }) => {
    const [first, line] = [rows[0]?.lines[0], rows[title - from]?.lines[0]];
    if (!first || !line) return [];
    const position = boundaryAbove(layout, first, opensPage);
    const isUncut = !opensPage && inColumns.has(line) && !layout.bands.has(line.page);
    return { position: isUncut ? null : position, title: line };
  });
}

interface Headers {
  /** Of every meeting, including the first. */
  readonly headers: readonly Header[];
  /** The file is an agenda, and the later headers are those of the minutes that it encloses. */
  readonly isPacket: boolean;
  /** The openings that start no meeting, because they seem to be enclosed or the evidence is weak. */
  readonly suspected: readonly Header[];
}

export function findHeaders(text: RowText, model: SplitModel): Headers {
  const first = firstHeader(text);
  const learned = learnedHeaders(text, first, model);
  const entries = minuteBookEntries(text, first, learned);
  const found = entries
    ? { headers: withFirst(text, first, entries), isPacket: false, suspected: [] }
    : titledMeetings(text, first, learned, t.sureOpening);
  if (found.isPacket) return found;
  const { openings, alike } = recurringOpenings(text, first, learned, found.headers.length <= t.bookOpenings);
  const all = withoutInnerHeadings(text, withRecurring(text, found.headers, openings, learned), learned);
  const headers = wholeMinutes(text, all);
  if (headers.length > 1) return { headers, isPacket: false, suspected: [] };
  const short = wholeMinutes(text, shortBook(text, first, learned) ?? []);
  if (short.length > 1) return { headers: short, isPacket: false, suspected: [] };
  const laterFrom = (probability: number): Header[] => {
    if (learned.every((each) => each.probability < probability)) return [];
    const { headers, isPacket } = titledMeetings(text, first, learned, probability);
    return isPacket ? [] : headers.slice(1);
  };
  const possible = laterFrom(t.possibleOpening);
  const likely = possible.length === 0 || possible.length >= t.possibleOpenings ? possible : laterFrom(t.likelyOpening);
  return {
    headers,
    isPacket: false,
    suspected: [likely, found.suspected, alike].find(({ length }) => length > 0) ?? [],
  };
}

/** A year of few meetings has too few openings to count as a minute book, unless their dates are in order. */
function shortBook(text: RowText, first: Header, learned: readonly LearnedHeader[]): readonly Header[] | null {
  const entries = minuteBookEntries(text, first, learned, t.bookOpenings - 1);
  if (!entries || listsAttendees(text, first.rows) || entries.some((each) => isAnnounced(text, each))) return null;
  const headers = withoutInnerHeadings(text, withFirst(text, first, entries), learned);
  const isInOrder = headers.every((header, i) => !isOlder(header, headers[i - 1] ?? header));
  return isInOrder && headers.length >= t.bookOpenings ? headers : null;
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
  const suspected: Header[] = [];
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
    } else if (followsNoMeeting && !isEntry) {
      if (!isFirst) continue;
      headers.pop();
    } else if (isEnclosed) {
      const isHeaded = header.opensPage || text.rows.slice(header.from, header.title + 1).some(isEmphasised);
      if (isHeaded && header.dates[0] && header.dates[0] !== enclosed?.dates[0]) suspected.push(header);
      enclosed = header;
      continue;
    }
    headers.push(header);
    [current, earlier, enclosed] = [header, headers.slice(-t.templates), undefined];
  }
  const [first = current, ...later] = headers;
  if (isAgenda)
    return {
      headers,
      suspected,
      isPacket: later.length <= t.packetMinutes && later.every((header) => isOlder(header, first)),
    };
  // With a third meeting, this would be a volume that starts with the newest.
  const isAppended = later.length === 1 && isEarlierAndCited(text, current, first);
  return { headers: isAppended ? [first] : headers, isPacket: false, suspected: isAppended ? later : suspected };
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
  if (kind === 'sameDay' && hasOwnTitlePage(text, header, current)) return signalsOf(text, header, earlier, false);
  if (kind === 'sameDay' && !isSecondSitting(text, header, current)) return null;
  const signals = signalsOf(text, header, earlier, kind === 'newDate');
  const isHeaded = kind === 'sameDay' && hasOwnHeading(text, header, current);
  const isStrong = isHeaded || (scoreOf(signals) >= t.score[kind] && isPlausible(signals, kind));
  // The approval of earlier minutes reads much like an opening.
  const isSupported =
    isLearned &&
    (signals.repeatsTemplate ||
      isWordedAlike(text, header, current) ||
      (isOlder(current, header) && (signals.hasAttendance || signals.hasOpening)));
  if (!isStrong && !isSupported) return null;
  if (!signals.hasAttendance && isItemTitle(text, header)) return null;
  if (isOlder(header, current) && !listsAttendees(text, header.rows) && isNumberedItem(text, header, current))
    return null;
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

/** `Next meeting` stands directly above, and nobody is listed as present. */
function isAnnounced(text: RowText, { from, rows }: Header): boolean {
  const near = foldedText(text.rows.slice(from - 1, from + 1).filter((row) => !isProse(row) && !row.mayHaveYear));
  return mentions('next', near, text.lexicon) && !listsAttendees(text, rows);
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
