// Extracts attendance from grids of marks and from answered roll calls.
//
//   Name        Present   Absent          Chair Holm: Present.
//   Ann Holm       x                      Commissioner Ek: Here.
//   Bo Ek                    x

import { hull } from '#extractors/annotations/spans.ts';
import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { listParts, type NameSpan } from '#extractors/languages/names/names.ts';
import type { ListOf } from '#extractors/languages/word-lists/attendance-words.ts';
import { type Block, firstLine } from '#extractors/layout/model.ts';
import { tablesOf } from '#extractors/layout/tables/table-view.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import type { Chunk } from '../chunks/chunks.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { mentionOf as substituteMention } from '../sentences/substitutions.ts';
import { type Column, gridRows, type Section, sectionsOf, untickedStatus, voteHeaders } from './grid-headers.ts';
import { markIn, markWithRemark, officeAfterMark, onePerson } from './grid-marks.ts';

export interface Grids {
  readonly mentions: readonly Mention[];
  readonly spans: readonly Span[];
  /** Paragraphs consumed by this rule. */
  readonly blocks: ReadonlySet<Block>;
}

/** Gives each cell the reading of its column. A cell that has no chunk there, such as a proxy holder, names nobody. */
export function withReadings(zone: readonly ZoneBlock[], chunks: readonly Chunk[]): ZoneBlock[] {
  const byBlock = Map.groupBy(chunks, (chunk) => chunk.zone);
  return zone.map((each) => ({ ...each, parts: byBlock.has(each) ? byBlock.get(each)?.[0]?.parts : [] }));
}

/** Given the zone, reads tables with a column of marks and rolls answered one by one. */
export function gridPeople(zone: readonly ZoneBlock[], segmented: Segmented, firstList: number): Grids {
  const tables = tablesOf(zone);
  const rows = sectionsOf(tables, segmented).flatMap((section) => markedRows(section, zone, segmented));
  const answers = answeredRoll(zone, segmented);
  const found = [...rows, ...answers];
  return {
    mentions: found.flatMap(({ person, status, of, substitute }) => [
      mentionOf(person, status, of ?? 'people', segmented, firstList),
      ...(substitute ? [substituteMention(substitute, person, firstList)] : []),
    ]),
    spans: found.map(({ span }) => span),
    blocks: new Set([
      ...found.flatMap(({ blocks }) => blocks),
      ...tables.flatMap((table) => voteHeaders(table, segmented)),
    ]),
  };
}

interface Marked {
  readonly person: NameSpan;
  readonly status: AttendanceStatus;
  /** The group it belongs to, where a row of its own names one. */
  readonly of?: ListOf | undefined;
  /** The person's substitute. */
  readonly substitute?: NameSpan | null;
  readonly span: Span;
  readonly blocks: readonly Block[];
}

/** Rows of a table whose header names statuses ("Present", "Absent"), or whose cells are marks in most rows. */
function markedRows({ table, heads, columns }: Section, zone: readonly ZoneBlock[], segmented: Segmented): Marked[] {
  const rows = gridRows(table, segmented);
  const grid: Grid = { columns, nameLeft: nameLeftOf(table, segmented) };
  let of: ListOf | undefined;
  const [first, last] = [zone.indexOf(table[0] as ZoneBlock), zone.indexOf(table.at(-1) as ZoneBlock)];
  const above = heads.length > 0 ? [] : looseRows(zone.slice(0, first + 1).toReversed(), segmented);
  const read = [...above, ...rows, ...looseRows(zone.slice(last), segmented)]
    .filter((row) => row[0] !== heads[0])
    .map((row) => {
      of = groupOf(row, segmented) ?? of;
      return { row, of, people: markedRowOf(row, grid, segmented).map((one): Marked => ({ ...one, of })) };
    });
  const ticked = read.flatMap(({ people }) => people);
  const unticked = untickedStatus(table, heads, columns, grid.nameLeft, segmented);
  const marked = read.flatMap(({ row, of, people }) => {
    // A group without any mark, such as the staff, is a plain list.
    const isOpen = people.length === 0 && (ticked.length === 0 || ticked.some((one) => one.of === of));
    const rest = isOpen && markedRow(row, grid, segmented, unticked(row));
    // "TBD" holds a vacant seat.
    return rest && !/^\p{Lu}{2,3}$/u.test(rest.person.name) ? { ...rest, of } : people;
  });
  const statuses = (all: readonly { status: AttendanceStatus }[]): number =>
    new Set(all.map((each) => each.status)).size;
  const isSure = statuses(columns) > 1 || (columns.length > 0 && statuses(marked) > 1);
  const enough = marked.length >= (isSure ? 1 : t.minGridRows) && marked.length >= (rows.length - 1) / 2;
  return enough ? marked : [];
}

/** A first or last row without a mark has one cell, so it lies outside the table. `blocks` lead away from its edge. */
function looseRows(blocks: readonly ZoneBlock[], { layout, lexicon }: Segmented): ZoneBlock[][] {
  const rows: ZoneBlock[][] = [];
  for (const [i, each] of blocks.slice(1).entries()) {
    const { lines, cell } = each.block;
    const own = lines.map(({ words }) => ({ ...each, ...hull(words), parts: undefined }));
    const isNear = blocks[i]?.block.lines.some(({ baseline }) =>
      lines.some((line) => Math.abs(line.baseline - baseline) < 2 * t.nextLineEm * line.size),
    );
    if (cell || each.heading || !isNear || !own.every((line) => onePerson(layout.text, line, lexicon))) break;
    rows.push(...own.map((line) => [line]));
  }
  return rows;
}

/** `Substitutes` alone in a row labels the rows below it, and so does `Staff:` at the start of one. */
function groupOf([cell, ...more]: readonly ZoneBlock[], { folded, lexicon }: Segmented): ListOf | null {
  const words = cell ? sliceOf(folded, cell) : '';
  const label = more.length === 0 || words.endsWith(':') ? labelOf(words.replace(/:$/u, ''), lexicon, false) : null;
  return label?.kind === 'list' ? label.of : null;
}

interface Grid {
  readonly columns: readonly Column[];
  /** Left edge of the column of people in points; null where no cell names one. */
  readonly nameLeft: number | null;
}

/** If several columns resemble names (towns, people), takes the leftmost with the most distinct values. */
function nameLeftOf(table: readonly ZoneBlock[], { layout, lexicon }: Segmented): number | null {
  const columns: { left: number; names: Set<string> }[] = [];
  for (const cell of table) {
    const name = onePerson(layout.text, cell, lexicon)?.name;
    if (!name?.includes(' ')) continue;
    const left = leftOf(cell);
    const column = columns.find((other) => Math.abs(other.left - left) < t.entryAlignPt);
    if (column) column.names.add(name);
    else columns.push({ left, names: new Set([name]) });
  }
  const [most] = columns.toSorted((a, b) => b.names.size - a.names.size || a.left - b.left);
  return most?.left ?? null;
}

const leftOf = ({ block }: ZoneBlock): number => firstLine(block).box[0];

/** The cell in the name column, or else the first name in the row. */
function namedCell(
  row: readonly ZoneBlock[],
  { nameLeft }: Grid,
  { layout, lexicon }: Segmented,
): ZoneBlock | undefined {
  const named = row.filter((cell) => onePerson(layout.text, cell, lexicon) !== null);
  return named.find((cell) => nameLeft !== null && Math.abs(leftOf(cell) - nameLeft) < t.entryAlignPt) ?? named[0];
}

/** A row may hold a person at the left and another at the right, each with marks after the name. */
function markedRowOf(row: readonly ZoneBlock[], grid: Grid, segmented: Segmented): Marked[] {
  const parts: ZoneBlock[][] = [];
  let isMarked = true;
  for (const cell of row) {
    if (isMarked && onePerson(segmented.layout.text, cell, segmented.lexicon)) {
      parts.push([]);
      isMarked = false;
    }
    parts.at(-1)?.push(cell);
    isMarked ||= statusOfCell(cell, grid.columns, segmented) !== null;
  }
  const people = parts.flatMap((part) => markedRow(part, grid, segmented) ?? []);
  return people.length > 1 ? people : [markedRow(row, grid, segmented)].filter((one) => one !== null);
}

function markedRow(
  row: readonly ZoneBlock[],
  grid: Grid,
  segmented: Segmented,
  unticked?: AttendanceStatus,
): Marked | null {
  const { layout, lexicon } = segmented;
  const { columns } = grid;
  const text = layout.text;
  const named = namedCell(row, grid, segmented);
  const person = named ? onePerson(text, named, lexicon) : null;
  if (!named || !person) return null;
  const at = row.indexOf(named);
  // A letter beside a word such as "present" is a party.
  const status =
    [...row.slice(at + 1), ...row.slice(0, at)]
      .sort((a, b) => Number(b.end - b.start > 3) - Number(a.end - a.start > 3))
      .map((cell) => statusOfCell(cell, columns, segmented))
      .find((found) => found !== null) ?? unticked;
  if (!status) return null;
  const span = { start: Math.min(...row.map(({ start }) => start)), end: Math.max(...row.map(({ end }) => end)) };
  const others = row.filter((cell) => cell !== named && statusOfCell(cell, columns, segmented) === null);
  const stoodIn = isAway(status) ? others.find((cell) => isSubstitute(cell, segmented)) : undefined;
  const titles = others
    .filter((cell) => cell !== stoodIn && cell.parts?.length !== 0 && text[cell.end - 1] !== ':')
    .map(({ start, end }) => ({ start, end }));
  const after = row.flatMap((cell) => (cell === named ? [] : (officeAfterMark(text, cell, lexicon) ?? [])));
  return {
    person: { ...person, titles: [...person.titles, ...titles, ...after] },
    status: stoodIn ? 'substituted' : status,
    substitute: stoodIn ? onePerson(text, stoodIn, lexicon) : null,
    span,
    blocks: row.map(({ block }) => block),
  };
}

const isAway = (status: AttendanceStatus): boolean => status === 'absent' || status === 'excused';

/** "Bo Ek (alternate)" after an absence mark. */
function isSubstitute(cell: ZoneBlock, { layout, lexicon }: Segmented): boolean {
  const person = onePerson(layout.text, cell, lexicon);
  const remarks = [...(person?.remarks ?? []), ...(person?.titles ?? [])];
  return remarks.some((span) => remarksIn(layout.text, span, lexicon).some(({ meaning }) => meaning === 'substitute'));
}

/** A tick takes the status of its column header; other marks keep their own. */
function statusOfCell(
  cell: ZoneBlock,
  columns: readonly Column[],
  { layout, lexicon }: Segmented,
): AttendanceStatus | null {
  const mark = markIn(sliceOf(layout.text, cell), lexicon) ?? markWithRemark(layout.text, cell, lexicon);
  if (mark === null) return null;
  const box = firstLine(cell.block).box;
  const middle = box[0] + box[2] / 2;
  const within = (slack: number) => columns.find(({ from, to }) => middle > from - slack && middle < to + slack);
  const column = within(0) ?? within(t.entryAlignPt);
  // A letter far from the columns of marks is a party.
  const isApart = columns.length > 0 && !within(t.partyApartPt);
  if (isApart && mark !== 'present' && /^\p{Lu}$/u.test(sliceOf(layout.text, cell))) return null;
  return column && mark === 'present' ? column.status : mark;
}

/** `Commissioner Ek: Here.`, `Ann Holm - Absent`: each name answers in a paragraph of its own. */
function answeredRoll(zone: readonly ZoneBlock[], segmented: Segmented): Marked[] {
  const { layout, lexicon } = segmented;
  const answers = zone.flatMap((block): Marked[] => {
    const printed = layout.text.slice(block.start, block.end);
    const colon = printed.search(/(?::|\s[-–—])\s/u);
    const status =
      colon > 1 && printed.length < t.officeLineCharacters ? markIn(printed.slice(colon + 2), lexicon) : null;
    // One letter after a dash is a party.
    if (/[-–—]\s\S{1,2}$/u.test(printed)) return [];
    const parts = status ? listParts(layout.text, { start: block.start, end: block.start + colon }, lexicon) : [];
    const [first] = parts;
    if (!status || parts.length !== 1 || first?.kind !== 'person') return [];
    return [{ person: first.person, status, span: { start: block.start, end: block.end }, blocks: [block.block] }];
  });
  return answers.length >= t.minRollCallNames ? answers : [];
}

function mentionOf(
  person: NameSpan,
  status: AttendanceStatus,
  of: ListOf,
  { layout, lexicon }: Segmented,
  list: number,
): Mention {
  const around = [...person.titles, ...person.remarks];
  const remarks = around.flatMap((span) => remarksIn(layout.text, span, lexicon));
  const titles = around.map((span) => sliceOf(layout.text, span));
  return {
    person,
    status: statusWith(status, remarks),
    listed: status,
    of,
    roleInfo: roleInfoOf(titles, of, lexicon),
    substituteFor: remarks.find(({ meaning }) => meaning === 'substitute')?.named ?? null,
    remarks,
    list: list + person.span.start,
    rule: 'attendance-grid',
    confidence: attendanceConfidence.list,
  };
}
