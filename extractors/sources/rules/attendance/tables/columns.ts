// Decides what each column of a table holds, by its head or by most of its cells, and reads all its cells in that way.
//
//   Surname   Given name   Party          Absent      Proxy given to
//   Holm      Anna         Green          Bo Ek       Anna Holm
import type { ColumnKind } from '../../../../languages/attendance-words.ts';
import { columnKindOf } from '../../../../parse/people/labels.ts';
import { remarksIn } from '../../../../parse/people/remarks.ts';
import type { Segmented } from '../../../../segment/model.ts';
import { isPartyName, nameWordsOf } from '../../../../text/names/name-words.ts';
import { listParts, type NameSpan, peopleOf, surnameFirst } from '../../../../text/names/names.ts';
import { sliceOf } from '../../../../text/span.ts';
import type { Chunk } from '../chunks/chunks.ts';

/** The rows of a table from one head or label to the next. */
interface Section {
  readonly heads: readonly Chunk[];
  readonly rows: Chunk[][];
}

const columnOf = ({ zone }: Chunk): number => zone.block.cell?.column ?? 0;

/** Given chunks in reading order, returns them with the `parts`, `lead` and `head` that their columns give them. */
export function withColumns(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const cells = chunks.filter(({ zone }) => zone.block.cell);
  const tables = [...Map.groupBy(cells, ({ zone }) => zone.block.cell?.table).values()];
  const read = new Map(
    tables.flatMap((table) => sectionsOf(table, segmented)).flatMap((each) => readings(each, segmented)),
  );
  return chunks.flatMap((chunk) => read.get(chunk) ?? [chunk]);
}

function sectionsOf(table: readonly Chunk[], segmented: Segmented): Section[] {
  const sections: Section[] = [{ heads: [], rows: [] }];
  for (const row of Map.groupBy(table, ({ zone }) => zone.block.cell?.row).values()) {
    const isNamed = (cell: Chunk): boolean => !kindOf(cell, segmented) && peopleIn(cell, segmented).length > 0;
    const known = row.filter((cell) => cell.label?.kind === 'list' || kindOf(cell, segmented));
    const isHead = known.length > 0 && (known.length > 1 ? row.slice(0, 1) : row).every((cell) => !isNamed(cell));
    if (isHead && !row.some((cell) => !known.includes(cell) && hasFullName(cell, segmented)))
      sections.push({
        heads: row.length > 1 && row.every(({ label, value }) => !label || value.end <= value.start + 1) ? row : [],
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
  return peopleOf(parts ?? listParts(layout.text, value, lexicon));
}

function isParty({ value }: Chunk, { folded, lexicon }: Segmented): boolean {
  return isPartyName(sliceOf(folded, value), nameWordsOf(lexicon));
}

function hasFullName(cell: Chunk, segmented: Segmented): boolean {
  const isFull = ({ name, titles, nameSpan }: NameSpan): boolean =>
    name.includes(' ') || titles.some(({ end }) => end <= nameSpan.start);
  const { layout, lexicon } = segmented;
  const isRemark =
    remarksIn(
      layout.text,
      { start: cell.value.start, end: peopleIn(cell, segmented)[0]?.nameSpan.start ?? cell.value.start },
      lexicon,
    ).length > 0;
  return !isRemark && !isParty(cell, segmented) && peopleIn(cell, segmented).some(isFull);
}

/** A column without a known head describes people if it has more parties than names, or few full names. */
function kindsOf({ heads, rows }: Section, segmented: Segmented): Map<number, ColumnKind> {
  const columns = Map.groupBy(
    rows.flat().filter(({ label, value }) => !label || value.end > value.start + 1),
    columnOf,
  );
  return new Map(
    [...columns].map(([column, cells]): [number, ColumnKind] => {
      const head = heads.find((each) => columnOf(each) === column);
      const named = cells.filter((cell) => hasFullName(cell, segmented)).length;
      const parties = cells.filter((cell) => isParty(cell, segmented)).length;
      const byCells = parties > 0 && parties >= named ? 'party' : 2 * named >= cells.length ? 'name' : 'detail';
      return [column, (head && kindOf(head, segmented)) ?? byCells];
    }),
  );
}

/** What takes the place of each cell. */
function readings(section: Section, segmented: Segmented): [Chunk, Chunk[]][] {
  const kinds = kindsOf(section, segmented);
  const is = (cell: Chunk, kind: ColumnKind): boolean => kinds.get(columnOf(cell)) === kind;
  if (![...kinds.values()].includes('name')) return [];
  const headOf = (cell: Chunk): Chunk | undefined => section.heads.find((head) => columnOf(head) === columnOf(cell));
  const isHeaded = section.heads.some((head) => is(head, 'name') && head.label?.kind === 'list');
  const otherHeads = section.heads.filter((head) =>
    isHeaded ? !head.label || kindOf(head, segmented) || is(head, 'detail') : !head.label,
  );
  return [
    ...otherHeads.map((head): [Chunk, Chunk[]] => [
      head,
      isHeaded ? [] : [{ ...head, parts: [{ kind: 'other', span: head.value, glued: false }] }],
    ]),
    ...section.rows.flatMap((row) => {
      const name = row.find((cell) => is(cell, 'name'));
      const given = row.find((cell) => is(cell, 'given'));
      const lead = row.find((cell) => name && !cell.label && is(cell, 'party') && columnOf(cell) < columnOf(name));
      return row.map((cell): [Chunk, Chunk[]] => {
        const head = isHeaded && headOf(cell)?.label?.kind === 'list' ? headOf(cell) : undefined;
        if (!name || cell.label) return [cell, [cell]];
        if (cell === given || cell === lead || is(cell, 'proxy')) return [cell, []];
        if (is(cell, 'name'))
          return [
            cell,
            [{ ...(given && cell === name ? joined(cell, given, segmented) : cell), head, lead: lead?.value }],
          ];
        const isDetail =
          columnOf(cell) > columnOf(name) &&
          (is(cell, 'party') ||
            headOf(cell) ||
            !hasFullName(cell, segmented) ||
            peopleIn(cell, segmented).length === 1);
        return [cell, [isDetail ? { ...cell, parts: [{ kind: 'title', span: cell.value }] } : cell]];
      });
    }),
  ];
}

function joined(surname: Chunk, given: Chunk, segmented: Segmented): Chunk {
  const [[last], [first]] = [peopleIn(surname, segmented), peopleIn(given, segmented)];
  const person = last && first && surnameFirst(segmented.layout.text, last, first);
  return person ? { ...surname, parts: [{ kind: 'person', person }] } : surname;
}
