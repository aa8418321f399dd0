// Reads lists that stand side by side one after the other, whether or not the layout found a table.
//
//   Present        Excused       Copies to
//   Board:         Bo Ek         Ida Lund       ← no attendee
//   Ann Holm
import { columnKindOf } from '#extractors/languages/attendance/labels.ts';
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { isSameRow } from '../lists/list-geometry.ts';
import { markIn } from '../tables/grid-marks.ts';
import { isNameRow } from './chunk-parts.ts';
import { type Chunk, isBareLabel } from './chunks.ts';

const overlaps = (one: Chunk, other: Chunk): boolean => one.left < other.right && other.left < one.right;

export function columnByColumn(chunks: readonly Chunk[], segmented: Segmented): Chunk[] {
  const taken = new Set<Chunk>();
  return chunks.flatMap((chunk, at) => {
    if (taken.has(chunk)) return [];
    if (!isBareLabel(chunk)) return [chunk];
    const rest = chunks.slice(at).filter((each) => each.page === chunk.page && !taken.has(each));
    const columns = columnsFrom(chunk, rest);
    if (!areLists(columns, segmented)) return [chunk];
    for (const each of columns.flat()) taken.add(each);
    return columns.flatMap((column) => listsIn(column, segmented));
  });
}

/** Each begins with its head. They end at a gap, an item, or text that runs across them. */
function columnsFrom(first: Chunk, rest: readonly Chunk[]): Chunk[][] {
  const heads = rest.filter((each) => isSameRow(each, first.baseline)).sort((a, b) => a.left - b.left);
  const columns = heads.map((head) => [head]);
  const below = rest.filter((each) => each.baseline > first.baseline && !heads.includes(each));
  let bottom = first.baseline;
  for (const each of below.sort((a, b) => (isSameRow(a, b.baseline) ? a.left - b.left : a.baseline - b.baseline))) {
    const [above = heads.findLast(({ left }) => left < each.left), second] = heads.filter((head) =>
      overlaps(head, each),
    );
    if (second || each.zone.item !== first.zone.item || each.baseline - bottom > t.entryGapEm * each.size) break;
    columns[above ? heads.indexOf(above) : 0]?.push(each);
    bottom = Math.max(bottom, each.zone.block.lines.at(-1)?.baseline ?? 0);
  }
  return columns;
}

/** Not if a column says something about the person in its row: a mark, a remark, a party or a substitute. */
function areLists(columns: readonly Chunk[][], segmented: Segmented): boolean {
  const { layout, folded, lexicon } = segmented;
  const lists = columns.filter(([head]) => head?.label?.kind === 'list');
  const isList = ([head, ...cells]: readonly Chunk[]): boolean => {
    if (!head || columnKindOf(sliceOf(folded, head.zone), lexicon)) return false;
    if (cells.some(({ zone }) => markIn(sliceOf(layout.text, zone), lexicon) === 'present')) return false;
    const hasNames = [head, ...cells].some((cell) => isNameRow(cell, segmented));
    if (!head.label) return lists.length > 1 && head.bold === lists[0]?.[0]?.bold && !isNameRow(head, segmented);
    if (head.label.kind === 'list') return head.label.of !== 'substitutes' && (hasNames || cells.length < 2);
    return (
      isBareLabel(head) &&
      (lists.length > 1 || hasNames || cells.every(({ value }) => remarksIn(layout.text, value, lexicon).length === 0))
    );
  };
  const isApart = new Set(columns.map(([head]) => head?.zone)).size === columns.length;
  return columns.length > 1 && isApart && lists.some(({ length }) => length > 1) && columns.every(isList);
}

/** Leaves out what stands under a label such as "Copies to". */
function listsIn(column: readonly Chunk[], segmented: Segmented): Chunk[] {
  let isClosed = false;
  return column.flatMap((chunk, i): Chunk[] => {
    const label = chunk.label ?? (i === 0 ? ({ kind: 'stop', isUnknown: true } as const) : null);
    if (label && label.kind !== 'stop' && (chunk.bold || sliceOf(segmented.folded, chunk.zone).includes(':')))
      isClosed = false;
    if (isClosed) return [];
    isClosed = i === 0 && label?.kind === 'stop' && !label.isUnknown;
    const isEntry = i > 0 && !chunk.bold && overlaps(chunk, column[0] ?? chunk) && isNameRow(chunk, segmented);
    return [{ ...chunk, label, inColumn: i === 0 ? 'head' : isEntry ? 'entry' : 'other' }];
  });
}
