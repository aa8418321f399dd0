// Decides what each column of a table holds, by its head or by most of its cells, and reads all its cells in that way.
//
//   Surname   Given name   Party          Absent      Proxy given to
//   Holm      Anna         Green          Bo Ek       Anna Holm

import { columnKindOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { isPartyName, nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { listParts, type NameSpan, peopleOf, surnameFirst } from '#extractors/languages/names/names.ts';
import type { ColumnKind } from '#extractors/languages/word-lists/attendance-words.ts';
import { rowsOf, tablesOf } from '#extractors/layout/tables/table-view.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { fold } from '#extractors/text/folding.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Chunk, isBareLabel } from '../chunks/chunks.ts';
import { markIn } from './grid-marks.ts';

/** The rows of a table from one head or label to the next. */
interface Section {
  readonly heads: readonly Chunk[];
  readonly rows: Chunk[][];
}

const columnOf = ({ zone }: Chunk): number => zone.block.cell?.column ?? 0;

/** Given chunks in reading order, returns them with the `parts`, `lead` and `head` that their columns give them. */
export function withColumns(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const tables = tablesOf(chunks.filter(({ inColumn }) => !inColumn));
  const read = new Map(
    tables.flatMap((table) => sectionsOf(table, segmented)).flatMap((each) => readings(each, segmented)),
  );
  return chunks.flatMap((chunk) => read.get(chunk) ?? [chunk]);
}

function sectionsOf(table: readonly Chunk[], segmented: Segmented): Section[] {
  const sections: Section[] = [{ heads: [], rows: [] }];
  for (const row of rowsOf(table)) {
    const isNamed = (cell: Chunk): boolean => !kindOf(cell, segmented) && peopleIn(cell, segmented).length > 0;
    const known = row.filter((cell) => cell.label?.kind === 'list' || kindOf(cell, segmented));
    const isHead = known.length > 0 && (known.length > 1 ? row.slice(0, 1) : row).every((cell) => !isNamed(cell));
    if (isHead && !row.some((cell) => !known.includes(cell) && hasFullName(cell, segmented)))
      sections.push({
        heads: row.length > 1 && row.every((cell) => !cell.label || isBareLabel(cell)) ? row : [],
        rows: [],
      });
    else if (row[0]?.label && row[0].label.kind !== 'office') sections.push({ heads: [], rows: [row] });
    else sections.at(-1)?.rows.push(row);
  }
  return sections;
}

function kindOf({ zone }: Chunk, { folded, lexicon }: Segmented): ColumnKind | null {
  return columnKindOf(folded.slice(zone.start, zone.end), lexicon);
}

function peopleIn({ parts, value }: Chunk, { layout, lexicon }: Segmented): NameSpan[] {
  const number = /^\d{1,3}[.)]? (?=\p{Lu}\S{1,40}$)/u.exec(layout.text.slice(value.start, value.end))?.[0].length ?? 0;
  return peopleOf(parts ?? listParts(layout.text, { start: value.start + number, end: value.end }, lexicon));
}

function isParty({ value }: Chunk, { folded, lexicon }: Segmented): boolean {
  return isPartyName(sliceOf(folded, value), nameWordsOf(lexicon));
}

/** "Deputy for Holm, Ann" is a remark on the person in its row. */
function hasFullName(cell: Chunk, segmented: Segmented): boolean {
  const { layout, lexicon } = segmented;
  const people = peopleIn(cell, segmented);
  const before = { start: cell.value.start, end: people[0]?.nameSpan.start ?? cell.value.start };
  const isFull = ({ name, span, nameSpan }: NameSpan): boolean => name.includes(' ') || span.start < nameSpan.start;
  return people.some(isFull) && !isParty(cell, segmented) && remarksIn(layout.text, before, lexicon).length === 0;
}

/** "Ann Holm ⇥ Dean, Marine Studies": a row that opens with a whole name does not go on with "Surname, Given name". */
function describesPerson(cell: Chunk, row: readonly Chunk[], segmented: Segmented): boolean {
  const { text } = segmented.layout;
  const opensWithName = (each: Chunk): boolean => {
    const { start, end } = each.value;
    const value = { start, end: start + text.slice(start, end).search(/,|$/u) };
    return hasFullName({ ...each, value, parts: undefined }, segmented);
  };
  const before = row.filter((other) => columnOf(other) < columnOf(cell));
  return !cell.label && sliceOf(text, cell.value).includes(',') && before.some(opensWithName) && !opensWithName(cell);
}

/** A column names people if most cells have a full name. In "North Ward", "South Ward", "Old Ward", they do not. */
function kindByCells(cells: readonly Chunk[], rows: Section['rows'], segmented: Segmented): ColumnKind {
  const rowOf = (cell: Chunk): Chunk[] => rows.find((row) => row.includes(cell)) ?? [];
  const named = cells.filter((cell) => hasFullName(cell, segmented) && !describesPerson(cell, rowOf(cell), segmented));
  const parties = cells.filter((cell) => isParty(cell, segmented)).length;
  if (parties > 0 && parties >= named.length) return 'party';
  const byEnding = Map.groupBy(named, (cell) => peopleIn(cell, segmented)[0]?.name.split(' ').at(-1));
  const repeats = [...byEnding.values()].some(({ length }) => length >= t.minGridRows && 2 * length > cells.length);
  const endsInHead = [...byEnding.keys()].every(
    (word = '') => columnKindOf(fold(word), segmented.lexicon) === 'detail',
  );
  const isDetail =
    repeats ||
    (endsInHead && cells.every((cell) => columnOf(cell) > 0 && !peopleIn(cell, segmented)[0]?.titles.length));
  return 2 * named.length >= cells.length && !isDetail ? 'name' : 'detail';
}

function kindsOf({ heads, rows }: Section, segmented: Segmented): Map<number, ColumnKind> {
  const columns = [
    ...Map.groupBy(
      rows.flat().filter((cell) => !isBareLabel(cell)),
      columnOf,
    ),
  ];
  const kinds = new Map(
    columns.map(([column, cells]) => {
      const head = heads.find((each) => columnOf(each) === column);
      return [column, (head && kindOf(head, segmented)) ?? kindByCells(cells, rows, segmented)];
    }),
  );
  // Without heads, two columns of single names beside a third column are the halves of one name.
  const isWord = (cell: Chunk): boolean => peopleIn(cell, segmented).length === 1 && !hasFullName(cell, segmented);
  const halves = columns.filter(
    ([at, cells]) => kinds.get(at) === 'detail' && cells.length >= t.minGridRows && cells.every(isWord),
  );
  const [[first] = [], [second] = []] = halves;
  const isSplit =
    halves.length === 2 && columns.length > 2 && heads.length === 0 && ![...kinds.values()].includes('name');
  return isSplit && first !== undefined && second === first + 1 ? kinds.set(first, 'given').set(second, 'name') : kinds;
}

/** What takes the place of each cell. Where labels head the columns of names, the other heads are left out. */
function readings(section: Section, segmented: Segmented): [Chunk, Chunk[]][] {
  const kinds = kindsOf(section, segmented);
  if (![...kinds.values()].includes('name')) return [];
  const aboveNames = section.heads.filter((head) => kinds.get(columnOf(head)) === 'name');
  const lists = aboveNames[0]?.label ? aboveNames.filter(({ label }) => label?.kind === 'list') : [];
  const heads = section.heads.map((head): [Chunk, Chunk[]] => {
    const isOther = !head.label || (lists.length > 0 && !lists.includes(head) && kinds.has(columnOf(head)));
    if (!isOther || lists.length > 0) return [head, isOther ? [] : [head]];
    return [head, [{ ...head, parts: [{ kind: 'other', span: head.value, glued: false }] }]];
  });
  const table = { kinds, lists, heads: section.heads, labels: section.rows.flat().filter(isBareLabel) };
  return [
    ...heads,
    ...section.rows.flatMap((row) =>
      row.map((cell): [Chunk, Chunk[]] => [cell, cellReading(cell, row, table, segmented)]),
    ),
  ];
}

interface Columns {
  readonly kinds: ReadonlyMap<number, ColumnKind>;
  readonly heads: readonly Chunk[];
  /** The heads that are labels of the people below them. */
  readonly lists: readonly Chunk[];
  /** Labels further down a column, each of which ends the reach of its head. */
  readonly labels: readonly Chunk[];
}

function cellReading(
  cell: Chunk,
  row: readonly Chunk[],
  { kinds, heads, lists, labels }: Columns,
  segmented: Segmented,
): Chunk[] {
  const [name, given, party] = (['name', 'given', 'party'] as const).map((kind) =>
    row.find((each) => kinds.get(columnOf(each)) === kind),
  );
  if (!name || cell.label) return [cell];
  const kind = kinds.get(columnOf(cell));
  const head = heads.find((each) => columnOf(each) === columnOf(cell));
  const lead = party && !party.label && columnOf(party) < columnOf(name) ? party : undefined;
  if (cell === given || cell === lead || kind === 'proxy') return [];
  if (kind === 'name') {
    const whole = given && cell === name ? joined(cell, given, segmented) : cell;
    const isRelabelled = labels.some((each) => columnOf(each) === columnOf(cell) && each.zone.start < cell.zone.start);
    return [{ ...whole, head: lists.find((each) => each === head && !isRelabelled), lead: lead?.value }];
  }
  const isList = kind === 'detail' && !head && hasFullName(cell, segmented) && peopleIn(cell, segmented).length > 1;
  if (columnOf(cell) < columnOf(name) || (isList && !hasFullName(name, segmented))) return [cell];
  // A tick says what the head of its column says.
  const isTick =
    lists.length > 0 && markIn(sliceOf(segmented.layout.text, cell.value), segmented.lexicon) === 'present';
  const value = (isTick && head?.labelSpan) || cell.value;
  return [{ ...cell, value, parts: [{ kind: 'title', span: value }] }];
}

function joined(surname: Chunk, given: Chunk, segmented: Segmented): Chunk {
  const [[last], [first]] = [peopleIn(surname, segmented), peopleIn(given, segmented)];
  const person = last && first && surnameFirst(segmented.layout.text, last, first);
  return person ? { ...surname, parts: [{ kind: 'person', person }] } : surname;
}
