// Reads an office in the cell before a name as that person's title, so that the row stays in its list.
//
//   Absent:
//   Vice Chairman      Ann Holm
//   Commissioner       Bo Ek
import { officeOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isNameRow } from '../chunks/chunk-parts.ts';
import { type Chunk, isBareLabel } from '../chunks/chunks.ts';
import { isSameRow } from './list-geometry.ts';

export function withOfficeRows(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const { layout, folded, lexicon } = segmented;
  const read: Chunk[] = [];
  for (const chunk of chunks) {
    const cell = read.at(-1);
    read.push(chunk);
    if (!cell || cell.lead || chunk.label || !isSameRow(chunk, cell.baseline) || !isNameRow(chunk, segmented)) continue;
    const words = sliceOf(folded, cell.zone);
    if (words.includes(':') || cell.zone.block.lines.length > 1 || (cell.label && cell.label.kind !== 'office'))
      continue;
    const list = read.findLast((each) => each.label && each !== cell);
    if (list?.label?.kind !== 'list' || !isBareLabel(list)) continue;
    const above = read
      .slice(read.indexOf(list), -2)
      .findLast(({ left }) => Math.abs(left - chunk.left) < t.entryAlignPt);
    const isTitle = cell.label !== null || listParts(layout.text, cell.value, lexicon)[0]?.kind === 'title';
    const isNext = above?.lead !== undefined && chunk.baseline - above.baseline < t.entryGapEm * chunk.size;
    if (!isNext && !(isTitle && read.at(-3) === list)) continue;
    // In a form, "Secretary" is the next field below an empty "Apologies".
    const isField =
      list.label.status !== 'present' &&
      cell.label !== null &&
      officeOf(words, lexicon) !== 'vice-chair' &&
      cell.bold === list.bold &&
      Math.abs(cell.left - list.left) < t.sameLeftPt &&
      (isNext || !read.some(({ lead }) => lead));
    if (!isField)
      read.splice(-2, 2, { ...chunk, lead: { start: cell.zone.start, end: cell.zone.end }, inColumn: 'entry' });
  }
  return read;
}
