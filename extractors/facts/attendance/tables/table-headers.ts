// Removes a column header row between a list label and its entries.
//
//   Other members:
//   Name          Present        ← header row
//   Ann Holm
//   Bo Ek         left at 4.5
import type { Segmented } from '../../../segment/model.ts';
import { listParts } from '../../../text/names/names.ts';
import type { Chunk } from '../chunks/chunks.ts';
import { isSameRow } from '../lists/list-geometry.ts';

/**
 * Returns the chunks without header rows. A "substitute" header is kept, because it identifies the
 * substitutes column.
 */
export function withoutTableHeads(chunks: readonly Chunk[], segmented: Segmented): readonly Chunk[] {
  const rows = new Map(chunks.map((chunk, i) => [chunk, isBareList(chunk) ? headsBelow(chunks, i, segmented) : []]));
  const heads = new Set([...rows.values()].flat());
  return chunks
    .filter((chunk) => !heads.has(chunk))
    .map((chunk) => {
      const head = rows.get(chunk)?.[0];
      return head ? { ...chunk, baseline: head.baseline, headed: true } : chunk;
    });
}

const isBareList = ({ label, value }: Chunk): boolean => label?.kind === 'list' && value.end <= value.start + 1;

function headsBelow(chunks: readonly Chunk[], at: number, segmented: Segmented): readonly Chunk[] {
  const first = chunks[at + 1];
  const label = chunks[at];
  if (!first || !label || first.zone.block.cell === null || isSameRow(first, label.baseline)) return [];
  const end = chunks.findIndex(
    (chunk, i) => i > at && !(chunk.page === first.page && isSameRow(chunk, first.baseline)),
  );
  const row = chunks.slice(at + 1, end);
  const below = chunks[end];
  const isHead = row.length > 1 && row.every((chunk) => isOneWord(chunk) && !isSubstitutes(chunk));
  const isOther = below?.zone.block.cell?.table !== first.zone.block.cell.table;
  return isHead && below && (isOther || (below.label === null && isFullName(below, segmented))) ? row : [];
}

const isSubstitutes = ({ label }: Chunk): boolean => label?.kind === 'list' && label.of === 'substitutes';

function isOneWord({ zone: { block }, labelSpan, value }: Chunk): boolean {
  return (
    block.lines.length === 1 &&
    block.lines[0]?.words.length === 1 &&
    (labelSpan === null || value.end <= value.start + 1)
  );
}

function isFullName({ value }: Chunk, { layout, lexicon }: Segmented): boolean {
  const [part] = listParts(layout.text, value, lexicon);
  return part?.kind === 'person' && part.person.name.includes(' ');
}
