// Extracts the people listed under labels, using the label, the position and the form of the entries.
//
//   Board Members Present:        Guests:
//   Ann Holm                      Bo Ek          ← each entry belongs to the list above it
//   Carla Dam

import { isForPublic, statesManner } from '#extractors/languages/attendance/labels.ts';
import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { ListPart, NameSpan } from '#extractors/languages/names/names.ts';
import { peopleOf } from '#extractors/languages/names/names.ts';
import type { RemarkMeaning } from '#extractors/languages/word-lists/attendance-words.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Statements } from '#extractors/parse/people/mentions.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { fold } from '#extractors/text/folding.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import { areNames, breaksOff, type ListText, partsOf } from '../chunks/chunk-parts.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { isAffiliation } from './affiliation-cells.ts';
import { affiliatedChunks, isParty } from './affiliations.ts';
import {
  isBesideEntry,
  isCellOf,
  isColumnHead,
  isElsewhere,
  isNextEntry,
  isOnNextLine,
  isRunOn,
  isSameRow,
  leftAt,
  lineOf,
  type OpenList,
  spreadCells,
} from './list-geometry.ts';
import { listMentions, withoutLetters } from './list-mentions.ts';

/** Parser state. */
interface ParserState extends ListText {
  readonly lists: OpenList[];
  readonly spans: Span[];
  /** Lists that may continue, the latest last. */
  open: OpenList[];
  before: Chunk | undefined;
  /** The last chunk that began or ended a list. */
  label?: Chunk;
  next: number;
}

/** Given chunks in reading order, returns who is listed and the text that lists them. `firstList` numbers the lists. */
export function listedPeople(chunks: readonly Chunk[], segmented: Segmented, firstList: number): Statements {
  const { layout, lexicon } = segmented;
  const { text } = layout;
  const affiliated = affiliatedChunks(chunks, segmented);
  const state = { lists: [], spans: [], open: [], before: undefined, next: firstList };
  const parser: ParserState = { text, lexicon, affiliated, ...state };
  for (const chunk of chunks) {
    take(parser, chunk);
    parser.before = chunk;
    if (chunk.label?.kind === 'stop' || chunk === parser.lists.at(-1)?.chunk) parser.label = chunk;
  }
  for (const list of parser.lists) spreadCells(list);
  const mentions = parser.lists.flatMap((list) =>
    withoutLetters(list.entries).flatMap((entry) => listMentions(entry, list, text, lexicon)),
  );
  return { mentions, spans: parser.spans };
}

function take(parser: ParserState, chunk: Chunk): void {
  const { label } = chunk;
  if (chunk.inColumn === 'head') parser.open = [];
  const list = parser.open.at(-1);
  const opensItem = chunk.zone.heading && chunk.value.start === chunk.zone.start;
  if (list?.headed && isColumnHead(list, chunk) && isHeadOfSubstitutes(parser, chunk)) list.substituteLeft = chunk.left;
  else if (list && label && isCellOf(list, chunk, parser.text))
    list.entries.at(-1)?.titles.push(chunk.labelSpan ?? chunk.value);
  else if (label?.kind === 'stop') parser.open = parser.open.filter((other) => isInOtherColumn(other, chunk));
  else if (label?.kind === 'office' && isSpeaker(parser, chunk)) continueList(parser, chunk);
  else if (label && headsSpeakers(parser, chunk)) parser.open = [];
  else if (label) begin(parser, chunk);
  else if (opensItem) parser.open = [];
  else continueList(parser, chunk);
}

/** "Students:" ends only the list in its own column: `Present:  Ann Holm     Students:  Bo Ek`. */
const isInOtherColumn = (list: OpenList, chunk: Chunk): boolean =>
  list.entries.length > 0 && !list.inline && chunk.zone.block.cell !== null && isElsewhere(list, chunk);

/** "Clerk: His Worship the Mayor, Councillors …" under the heading of a roll call: the office that calls it. */
function isSpeaker(parser: ParserState, chunk: Chunk): boolean {
  const list = parser.open.at(-1);
  const isWaiting = list !== undefined && list.office === null && list.entries.length === 0;
  return isWaiting && peopleOf(partsOf(parser, chunk)).length >= t.minRollCallNames;
}

/** "Public comment⏎In person", below the roll: the label says how the speakers took part. */
function headsSpeakers({ text, lexicon, lists, before }: ParserState, { labelSpan, zone }: Chunk): boolean {
  if (!before || !zone.item || !labelSpan || !statesManner(fold(sliceOf(text, labelSpan)), lexicon)) return false;
  const hasRoll = lists.some(({ entries }) => entries.length >= t.minRollCallNames);
  return hasRoll && isForPublic(fold(sliceOf(text, before.zone)), lexicon);
}

function begin(parser: ParserState, chunk: Chunk): void {
  const list = listOf(parser, chunk);
  const { before } = parser;
  const beside = before !== undefined && before.page === chunk.page && isSameRow(chunk, before.baseline);
  if (!list) parser.open = [];
  else if (!beside) parser.open = parser.open.filter((other) => other.entries.length > 0 && isElsewhere(other, chunk));
  if (!list) return;
  parser.open.push(list);
  parser.lists.push(list);
  const value = trimmed(parser.text, chunk.value);
  if (value.end > value.start) fill(parser, list, chunk, true);
  // Nobody follows "Absent: none".
  const parts = value.end > value.start ? partsOf(parser, chunk) : [];
  if (parts.length === 1 && parts[0]?.kind === 'none' && /\p{L}/u.test(sliceOf(parser.text, value))) parser.open.pop();
}

function listOf(parser: ParserState, chunk: Chunk): OpenList | null {
  const { label, page, baseline } = chunk;
  const parent = parser.open.at(-1);
  const place = { id: parser.next++, chunk, entryLeft: null, page, baseline, entries: [], last: null };
  const state = {
    inline: false,
    brokenOff: false,
    headed: false,
    substituteLeft: null,
    cells: [],
  };
  if (label?.kind === 'office')
    return { ...place, ...state, status: chunk.governed ?? 'present', of: 'people', office: label.office };
  if (label?.kind !== 'list') return null;
  const status = chunk.governed ?? (label.status === 'same' ? parent?.status : label.status);
  return status ? { ...place, ...state, status: narrowed(parser, chunk, status), of: label.of, office: null } : null;
}

/** "Also present for portions of the meeting": the label itself may state partial attendance. */
function narrowed(parser: ParserState, chunk: Chunk, status: OpenList['status']): OpenList['status'] {
  if (!chunk.labelSpan || status !== 'present') return status;
  const remarks = remarksIn(parser.text, chunk.labelSpan, parser.lexicon);
  const narrowing = remarks.filter(({ meaning }) => narrowingMeanings.has(meaning));
  return statusWith(status, narrowing);
}

const narrowingMeanings: ReadonlySet<RemarkMeaning> = new Set(['partial', 'remote', 'arrival', 'departure'] as const);

function continueList(parser: ParserState, chunk: Chunk): void {
  const list =
    parser.lists.find((candidate) => candidate.chunk.labelSpan === chunk.head?.labelSpan) ??
    ((chunk.inColumn === 'entry' || resumes(parser.lists.at(-1), chunk)) && parser.label === parser.lists.at(-1)?.chunk
      ? parser.lists.at(-1)
      : undefined) ??
    parser.open.findLast(
      (candidate) =>
        isNextEntry(candidate, chunk, parser.before) || (isOnNextLine(candidate, chunk) && areNames(parser, chunk)),
    );
  if (list && fill(parser, list, chunk, false)) return;
  if (!list || parser.open.at(-1) === list) parser.open = parser.open.filter((other) => isElsewhere(other, chunk));
}

/** A row that cannot be read does not end a list whose rows follow a pattern. */
function resumes(list: OpenList | undefined, chunk: Chunk): boolean {
  if (!list?.last?.parts || list.office || chunk.parts?.[0]?.kind !== 'person' || chunk.page !== list.page)
    return false;
  const down = chunk.baseline - list.baseline;
  return isUnder(list.entryLeft, chunk) && down > 0 && down < 2 * t.nextLineEm * chunk.size;
}

/** Adds a chunk's people to a list; false where the chunk is not a list. `own`: the chunk has the list's label. */
function fill(parser: ParserState, list: OpenList, chunk: Chunk, own: boolean): boolean {
  const parts = partsOf(parser, chunk);
  const end = parts.findIndex((part) => part.kind === 'other');
  const people = peopleOf(end < 0 ? parts : parts.slice(0, end));
  const isAbout = list.headed || isParty(people) || isAffiliation(parser, list, chunk, people);
  if (!own && isBesideEntry(list, chunk) && isAbout) return decorate(list, chunk, parts);
  const onlyText = parts.length > 0 && parts.every((part) => part.kind === 'other');
  if (!own && onlyText && isColumnHead(list, chunk)) {
    list.headed = true;
    return true;
  }
  if (!own && people.length === 0 && isCellBeside(list, chunk)) return decorate(list, chunk, parts);
  if (people.length === 0) return end < 0 && parts.length > 0 && decorate(list, chunk, parts);
  if (end >= 0 && !isListBeforeText(parts, end, people, own)) return false;
  if (!own && isUppercase(people) && list.entries.length > 0 && !isUppercase(list.entries.map(({ person }) => person)))
    return false;
  if (list.office && list.entries.length + people.length > 2) return false;
  add(parser, list, chunk, people, own);
  return true;
}

/** "from 7.25 pm, item 4" in another cell of the row of a person named in the first. */
function isCellBeside(list: OpenList, { zone, ...chunk }: Chunk): boolean {
  return (zone.block.cell?.column ?? 0) > 0 && zone.block.lines.length === 1 && isBesideEntry(list, { zone, ...chunk });
}

function add(parser: ParserState, list: OpenList, chunk: Chunk, people: readonly NameSpan[], own: boolean): void {
  const lastLine = chunk.zone.block.lines.at(-1);
  list.entryLeft ??= own ? leftAt(chunk, people[0]?.span.start ?? chunk.value.start) : chunk.left;
  list.entries.push(
    ...people.map((person) => {
      const baseline = lineOf(chunk, person.span.start)?.baseline ?? chunk.baseline;
      return { person, titles: chunk.lead ? [chunk.lead] : [], left: chunk.left, baseline, substitute: null };
    }),
  );
  list.last = chunk;
  list.page = lastLine?.page ?? chunk.page;
  list.baseline = lastLine?.baseline ?? chunk.baseline;
  list.inline = isRunOn(people, chunk);
  list.brokenOff = breaksOff(parser, chunk);
  const start = (own ? chunk.labelSpan?.start : undefined) ?? chunk.value.start;
  parser.spans.push(trimmed(parser.text, { start, end: chunk.value.end }));
}

const isUnder = (left: number | null, chunk: Chunk): boolean =>
  left !== null && Math.abs(chunk.left - left) < t.entryAlignPt;

const isHeadOfSubstitutes = ({ text, lexicon }: ParserState, { labelSpan, value }: Chunk): boolean =>
  officesIn(fold(sliceOf(text, labelSpan ?? value)), lexicon).includes('substitute');

/** Titles in another cell of the row of the last entry belong to it; a group's title opens the entries below. */
function decorate(list: OpenList, chunk: Chunk, parts: readonly ListPart[]): boolean {
  const last = list.entries.at(-1);
  const beside = isBesideEntry(list, chunk);
  const isTitled = parts.some((part) => part.kind === 'title');
  const [substitute] = isUnder(list.substituteLeft, chunk) ? peopleOf(parts) : [];
  if (last && beside && substitute) last.substitute = substitute;
  else if (last && beside && chunk.zone.block.lines.length > 1) list.cells.push(chunk);
  else if (last && beside) last.titles.push(chunk.value);
  else if (chunk === list.chunk && isTitled) list.entryLeft ??= leftAt(chunk, chunk.value.start);
  return last === undefined || beside || parts.some((part) => part.kind === 'none');
}

/** A list that runs into text: its label or several names before it show that it is one. */
function isListBeforeText(parts: readonly ListPart[], end: number, people: readonly NameSpan[], own: boolean): boolean {
  const text = parts[end];
  const glued = text?.kind === 'other' && text.glued;
  if (own) return people.length > 1 || !glued;
  return people.length > 1 && end === parts.length - 1;
}

/** All uppercase, like a heading. */
function isUppercase(people: readonly NameSpan[]): boolean {
  return people.length > 0 && people.every(({ name }) => name.length > 4 && name === name.toUpperCase());
}
