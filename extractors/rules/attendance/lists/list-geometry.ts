// Decides from its position whether a chunk is the next list entry, a cell beside one, or unrelated.
//
//   Present:   Ann Holm     Chair        an entry, and a cell beside it
//              Bo Ek                     below the entry: the list goes on

import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { Line } from '#extractors/layout/model.ts';
import { type Chunk, isBareLabel } from '../chunks/chunks.ts';
import { linesOf } from './entries.ts';
import type { ListEntry, ListMeaning } from './list-mentions.ts';

export interface OpenList extends ListMeaning {
  readonly chunk: Chunk;
  /** Points; left edge of the entries, null before the first. */
  entryLeft: number | null;
  page: number;
  baseline: number;
  readonly entries: ListEntry[];
  /** The chunk that contains the last entries. */
  last: Chunk | null;
  /** The entries are inline, so the list ends with the paragraph unless that is incomplete. */
  inline: boolean;
  brokenOff: boolean;
  /** A header row ("Name", "Title") precedes the entries, so the other cells of a row describe its person. */
  headed: boolean;
  /** Left edge of the "Substitute" column. */
  substituteLeft: number | null;
  /** Multi-line cells beside the entries; each line describes the adjacent person. */
  readonly cells: Chunk[];
}

/** Whether a chunk is in the position of the next entry; `before` is the previous chunk. */
export function isNextEntry(list: OpenList, chunk: Chunk, before: Chunk | undefined): boolean {
  const near = (left: number) => Math.abs(chunk.left - left) < t.entryAlignPt;
  if (list.inline && !list.brokenOff && list.entries.length > 0 && !isBelowInTable(list, chunk)) return false;
  if (list.entries.length > 0 && chunk.bold && !list.chunk.bold) return false;
  if (chunk.page !== list.page) {
    const aligned = list.entryLeft !== null && near(list.entryLeft);
    return chunk.page === list.page + 1 && (list.brokenOff || aligned);
  }
  const down = chunk.baseline - list.baseline;
  if (isSameRow(chunk, list.baseline))
    return chunk.left > list.chunk.left || (list.entryLeft !== null && near(list.entryLeft));
  if (down < 0 || down > t.entryGapEm * chunk.size) return false;
  if (list.brokenOff && near(list.chunk.blockLeft)) return true;
  if (list.entryLeft !== null) return near(list.entryLeft);
  return isUnderLabel(list, chunk, before);
}

/** `Ann Holm, Bo Ek    Aldermen,` / `Ida Lund    Clerk.`: rows of one table, one below the other. */
function isBelowInTable({ last, entryLeft }: OpenList, chunk: Chunk): boolean {
  const table = last?.zone.block.cell?.table;
  const isRow = table !== undefined && chunk.zone.block.cell?.table === table && entryLeft !== null;
  return isRow && Math.abs(chunk.left - entryLeft) < t.entryAlignPt;
}

/** `Present:  Cllr Ek (Chair)` / `Councillors Holm, Lund`: a line set right below, where the label begins. */
export function isOnNextLine(list: OpenList, chunk: Chunk): boolean {
  const down = chunk.baseline - list.baseline;
  const isLine = list.chunk.zone.block.cell === null && chunk.zone.block.cell === null && chunk.page === list.page;
  if (!isLine || list.entries.length === 0 || list.office !== null) return false;
  if (chunk.bold && !list.chunk.bold) return false;
  return Math.abs(chunk.left - list.chunk.left) < t.sameLeftPt && down > 0 && down < t.nextLineEm * chunk.size;
}

/** The first entry may be anywhere if it directly follows the label; otherwise it must be near its left edge. */
function isUnderLabel(list: OpenList, chunk: Chunk, before: Chunk | undefined): boolean {
  const midLine = list.chunk.left > list.chunk.blockLeft + t.entryAlignPt;
  if (list.chunk === before && (!chunk.zone.block.cell || midLine || chunk.lead)) return true;
  return chunk.left > list.chunk.blockLeft - t.entryAlignPt && chunk.left < list.chunk.left + t.entryIndentPt;
}

/** In the row of the last entry. */
export function isBesideEntry(list: OpenList, chunk: Chunk): boolean {
  return list.entries.length > 0 && chunk.page === list.page && isSameRow(chunk, list.baseline);
}

/** Another column: the chunk is not under this list's entries. */
export function isElsewhere(list: OpenList, chunk: Chunk): boolean {
  return list.page === chunk.page && Math.abs(chunk.left - (list.entryLeft ?? list.chunk.left)) > t.otherColumnPt;
}

/** Short cells below a label and before any entry are column headers. */
export function isColumnHead(list: OpenList, chunk: Chunk): boolean {
  const words = chunk.zone.block.lines[0]?.words.length ?? 0;
  return (
    list.entries.length === 0 &&
    chunk.zone.block.cell !== null &&
    words <= t.columnHeadWords &&
    chunk.page === list.page
  );
}

/**
 * A word that is a label elsewhere, here in the row of an entry or of the column headers, and not set as the
 * list's label is.
 */
export function isCellOf(list: OpenList, chunk: Chunk, text: string): boolean {
  const { labelSpan, zone } = chunk;
  if (!labelSpan || chunk.inColumn === 'head' || /:\s{0,3}$/u.test(text.slice(labelSpan.start, labelSpan.end)))
    return false;
  if (chunk.bold && list.chunk.bold && !list.headed && chunk.label?.kind === 'list') return false;
  const inColumn = zone.block.cell !== null && zone.block.cell.column > 0;
  return isBareLabel(chunk) && inColumn && (isBesideEntry(list, chunk) || (list.headed && list.entries.length === 0));
}

export function isSameRow(chunk: Pick<Chunk, 'baseline' | 'size'>, baseline: number): boolean {
  return Math.abs(chunk.baseline - baseline) < t.sameRowEm * chunk.size;
}

/** Left edge of the first word after an offset (points). */
export function leftAt(chunk: Chunk, at: number): number | null {
  const word = chunk.zone.block.lines.flatMap((line) => line.words).find((placed) => placed.end > at);
  return word?.word.box[0] ?? null;
}

/** The line that holds an offset. */
export function lineOf({ zone: { block } }: Chunk, at: number): Line | undefined {
  return block.lines.find(({ words }) => (words.at(-1)?.end ?? 0) > at);
}

/** Several people on one printed line, so that the list ends with its paragraph; `Ann und Bo Holm` is the entry of a couple. */
export function isRunOn(people: readonly NameSpan[], chunk: Chunk): boolean {
  const [first, second] = people;
  if (!first || !second) return false;
  if (people.length === 2 && !first.name.includes(' ') && second.name.includes(' ')) return false;
  return lineOf(chunk, first.span.start) === lineOf(chunk, second.span.start);
}

/**
 * Assigns each line of a multi-line cell to the adjacent entry.
 *
 *   Ann Holm     Chair
 *   Bo Ek        Director          ← one cell, three lines
 *   Ida Lund     (until 11:45)
 */
export function spreadCells({ cells, entries }: OpenList): void {
  for (const chunk of cells) {
    for (const line of linesOf(chunk.zone.block.lines, chunk.value)) {
      const baseline = lineOf(chunk, line.start)?.baseline ?? chunk.baseline;
      const entry = entries.findLast((other) => other.baseline < baseline + t.sameRowEm * chunk.size);
      (entry ?? entries.at(-1))?.titles.push(line);
    }
  }
}
