// Maps the column headers of an attendance grid to statuses.

import { labelOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import { type Block, firstLine, right } from '#extractors/layout/model.ts';
import { type Extent, headerFinder } from '#extractors/layout/tables/column-headers.ts';
import { rowsOf } from '#extractors/layout/tables/table-view.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { optionsOf } from '#extractors/parse/votes/options.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { markIn, onePerson } from './grid-marks.ts';

/** A column of marks, from and to in points. */
export interface Column {
  readonly status: AttendanceStatus;
  readonly from: number;
  readonly to: number;
}

/** The rows of a table that lie under one row of heads, with that row. */
export interface Section {
  readonly table: readonly ZoneBlock[];
  readonly heads: readonly ZoneBlock[];
  readonly columns: readonly Column[];
}

/** Heads may stand in any row. A table without them continues the one above, if its ticks lie in the same columns. */
export function sectionsOf(tables: readonly (readonly ZoneBlock[])[], segmented: Segmented): Section[] {
  const sections: Section[] = [];
  for (const { table, heads } of tables.flatMap((each) => dividedAtHeads(each, segmented))) {
    const above = sections.at(-1)?.columns ?? [];
    const continues = heads.length === 0 && liesUnder(table, above, segmented);
    const columns = continues ? above : widenedToMarks(columnHeads(heads, segmented), heads, table, segmented);
    sections.push({ table, heads, columns });
  }
  return sections;
}

/** Without rules, the layout may join lines whose first cell is empty. Ticks below each other show that they are rows. */
export function gridRows(table: readonly ZoneBlock[], segmented: Segmented): ZoneBlock[][] {
  return rowsOf(table).flatMap((row) => {
    const ticks = ticksIn(row, segmented);
    if (new Set(ticks.map(({ from }) => Math.round(from))).size === ticks.length) return [row];
    const lines = Map.groupBy(row, ({ block }) => Math.round(firstLine(block).baseline));
    return [...lines].sort(([a], [b]) => a - b).map(([, cells]) => cells);
  });
}

function dividedAtHeads(table: readonly ZoneBlock[], segmented: Segmented): Omit<Section, 'columns'>[] {
  const rows = gridRows(table, segmented);
  const first = rows
    .slice(0, 2)
    .find((row, i) => columnHeads(row, segmented).length > 0 && !isLikeNext(row, rows[i + 1], segmented));
  const parts = [{ table: [] as ZoneBlock[], heads: first ?? [] }];
  const statuses = (row: readonly ZoneBlock[] = []): string =>
    columnHeads(row, segmented).reduce((all, { status }) => `${all} ${status}`, '');
  for (const [i, row] of rows.entries()) {
    const isHead =
      i > 1 &&
      liesUnder(rows.slice(i + 1).flat(), columnHeads(row, segmented), segmented, 'some') &&
      statuses(row) !== statuses(parts.at(-1)?.heads) &&
      !hasFullName(row, segmented);
    if (isHead) parts.push({ table: [], heads: row });
    parts.at(-1)?.table.push(...row);
  }
  return parts;
}

/** Whether there are ticks in the columns. */
function liesUnder(
  cells: readonly ZoneBlock[],
  columns: readonly Column[],
  segmented: Segmented,
  share: 'some' | 'every' = 'every',
): boolean {
  const ticks = columns.length > 0 ? ticksIn(cells, segmented) : [];
  const isUnder = (tick: Extent): boolean =>
    columns.some(({ from, to }) => tick.to > from - t.entryAlignPt && tick.from < to + t.entryAlignPt);
  return ticks.length > 0 && ticks[share](isUnder);
}

/** `Ann Holm  Present` above `Bo Ek  Absent` is no head: the status below it is a word too. */
function isLikeNext(row: readonly ZoneBlock[], next: readonly ZoneBlock[] = [], segmented: Segmented): boolean {
  const { layout, lexicon } = segmented;
  const isMarked = next.some((cell) => cell.end - cell.start > 3 && markIn(sliceOf(layout.text, cell), lexicon));
  return isMarked && hasFullName(row, segmented);
}

function hasFullName(row: readonly ZoneBlock[], { layout, lexicon }: Segmented): boolean {
  return row.some((cell) => onePerson(layout.text, cell, lexicon)?.name.includes(' '));
}

const extentOf = ({ block }: ZoneBlock): Extent => ({ from: firstLine(block).box[0], to: right(firstLine(block).box) });

function ticksIn(cells: readonly ZoneBlock[], { layout, lexicon }: Segmented): Extent[] {
  return cells
    .filter((cell) => cell.end - cell.start === 1 && !/\d/u.test(sliceOf(layout.text, cell)))
    .filter((cell) => markIn(sliceOf(layout.text, cell), lexicon) === 'present')
    .map(extentOf);
}

/** Header cells that name a status. */
function columnHeads(row: readonly ZoneBlock[], { folded, lexicon }: Segmented): Column[] {
  return row.flatMap(({ block, start, end }) => {
    const status = stateOf(folded.slice(start, end), lexicon);
    const box = firstLine(block).box;
    return status ? [{ status, from: box[0], to: right(box) }] : [];
  });
}

/** Widens each column to the ticks that belong to its header without lying below its words. */
function widenedToMarks(
  columns: readonly Column[],
  header: readonly ZoneBlock[],
  table: readonly ZoneBlock[],
  segmented: Segmented,
): Column[] {
  const first = columns[0]?.from ?? Infinity;
  const ticks = ticksIn(table, segmented);
  const headers = header.map(extentOf).filter(({ from }) => from >= first);
  const byHeader = Map.groupBy(ticks, columns.length > 1 ? headerFinder(headers, ticks) : () => undefined);
  return columns.map((column) => {
    const own = [column, ...(byHeader.get(headers.find(({ from }) => from === column.from)) ?? [])];
    return { ...column, from: Math.min(...own.map(({ from }) => from)), to: Math.max(...own.map(({ to }) => to)) };
  });
}

/**
 * What a row without a mark says. Where those present are ticked, the person is absent. Nothing is known where its
 * mark cannot be read, or where no row has one, because ticks are often drawn. Undefined if the table is not ticked.
 */
export function untickedStatus(
  table: readonly ZoneBlock[],
  header: readonly ZoneBlock[],
  heads: readonly Column[],
  nameLeft: number | null,
  segmented: Segmented,
): (row: readonly ZoneBlock[]) => AttendanceStatus | undefined {
  const { layout, lexicon } = segmented;
  // Someone who casts no vote may well be there.
  if (voteHeaders(table, segmented).length > 0) return () => undefined;
  const boxOf = ({ block }: ZoneBlock) => firstLine(block).box;
  const ticks = table.filter((cell) => /^[xX✓✔√☒☑]$/u.test(sliceOf(layout.text, cell)));
  const tickedAt = (cell: ZoneBlock): Column => ({ status: 'present', from: boxOf(cell)[0], to: right(boxOf(cell)) });
  const columns = heads.length > 0 ? heads : ticks.map(tickedAt);
  const isUnder = (cell: ZoneBlock): boolean =>
    !header.includes(cell) && columns.some(({ from, to }) => boxOf(cell)[0] < to && right(boxOf(cell)) > from);
  const cells = table.filter(isUnder);
  const marks = cells.filter((cell) => markIn(sliceOf(layout.text, cell), lexicon) !== null);
  const has = (status: AttendanceStatus): boolean => columns.some((column) => column.status === status);
  const areMarks =
    2 * cells.filter((cell) => marks.includes(cell) || cell.end - cell.start <= 2).length >= cells.length;
  const isTicked =
    marks.length > 0 || (has('present') && header.length > 1 && columns.every(({ from }) => from > (nameLeft ?? from)));
  const namesPeople = (cell: ZoneBlock): boolean =>
    listParts(layout.text, cell, lexicon).some((part) => part.kind === 'person' && part.person.name.includes(' '));
  // In `Present: | Ann Holm`, the status labels its row and heads no column.
  const hasRowLabels =
    header.some((cell) => boxOf(cell)[0] > (heads[0]?.to ?? Infinity) && namesPeople(cell)) ||
    cells.some((cell) => sliceOf(layout.text, cell).endsWith(':'));
  return (row) => {
    if (
      hasRowLabels ||
      !isTicked ||
      !areMarks ||
      !row.some((cell) => Math.abs(boxOf(cell)[0] - (nameLeft ?? -Infinity)) < 1)
    )
      return undefined;
    const remarks = row.filter(isUnder).flatMap((cell) => remarksIn(layout.text, cell, lexicon));
    if (remarks.length > 0) return statusWith('present', remarks);
    if (marks.length === 0 || row.some(isUnder) || (has('present') && has('absent'))) return 'unknown';
    return has('present') ? 'absent' : 'present';
  };
}

/** The cells of rows such as `Member | For | Against`, which head a vote and list nobody. */
export function voteHeaders(table: readonly ZoneBlock[], { folded, lexicon }: Segmented): Block[] {
  return rowsOf(table).flatMap((row) => {
    const options = row.map(({ start, end }) => optionsOf(lexicon).meaning(folded.slice(start, end)));
    return options.includes('yes') && options.includes('no') ? row.map(({ block }) => block) : [];
  });
}

function stateOf(folded: string, lexicon: Segmented['lexicon']): AttendanceStatus | null {
  const label = labelOf(folded, lexicon, false);
  // A narrow column has an abbreviated head: "Frånv.", "entsch. abwesend".
  const short = /^\p{L}{3,8}\./u.exec(folded)?.[0];
  if (!label && short) return markIn(short, lexicon) ?? markIn(`${short}.`, lexicon);
  return label?.kind === 'list' && label.status !== 'same' && label.of !== 'roster' && label.of !== 'staff'
    ? label.status
    : null;
}
