// Maps the column headers of an attendance grid to statuses.

import type { AttendanceStatus } from '../../../../schemas/record.ts';
import { labelOf } from '../../../languages/attendance/labels.ts';
import { listParts } from '../../../languages/names/names.ts';
import { type Block, firstLine, right } from '../../../layout/model.ts';
import { type Extent, headerFinder } from '../../../layout/tables/column-headers.ts';
import { rowsOf } from '../../../layout/tables/table-view.ts';
import type { Segmented } from '../../../outline/model.ts';
import { remarksIn, statusWith } from '../../../parse/people/remarks.ts';
import { optionsOf } from '../../../parse/votes/options.ts';
import { sliceOf } from '../../../text/span.ts';
import type { ZoneBlock } from '../chunks/zone.ts';
import { markIn } from './grid-marks.ts';

/** A column of marks, from and to in points. */
export interface Column {
  readonly status: AttendanceStatus;
  readonly from: number;
  readonly to: number;
}

/** Header cells that name a status. */
export function columnHeads(row: readonly ZoneBlock[], { folded, lexicon }: Segmented): Column[] {
  return row.flatMap(({ block, start, end }) => {
    const status = stateOf(folded.slice(start, end), lexicon);
    const box = firstLine(block).box;
    return status ? [{ status, from: box[0], to: right(box) }] : [];
  });
}

/** Widens each column to the ticks that belong to its header without lying below its words. */
export function widenedToMarks(
  columns: readonly Column[],
  header: readonly ZoneBlock[],
  table: readonly ZoneBlock[],
  { layout, lexicon }: Segmented,
): Column[] {
  const extentOf = ({ block }: ZoneBlock): Extent => ({
    from: firstLine(block).box[0],
    to: right(firstLine(block).box),
  });
  const first = columns[0]?.from ?? Infinity;
  const ticks = table
    .filter((cell) => cell.end - cell.start === 1 && !/\d/u.test(sliceOf(layout.text, cell)))
    .filter((cell) => markIn(sliceOf(layout.text, cell), lexicon) === 'present')
    .map(extentOf);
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
