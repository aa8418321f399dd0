// Divides the blocks of a long document into requests, at item boundaries where possible.
import { overlapIndex } from '#extractors/annotations/spans.ts';
import type { ItemSegment } from '#extractors/outline/model.ts';
import type { PromptBlock } from './blocks.ts';

export type Chunk = readonly PromptBlock[];

/** Characters that the number of a block adds. */
const numberLength = 6;

/** The cost of a cut, on the scale of its distance from the ideal place as a share of the chunk. */
const cutCosts = { item: 0, subItem: 0.15, block: 0.4, withinRow: 1 } as const;

/** Only a single block can exceed `maxCharacters`. */
export function chunksOf(blocks: Chunk, items: readonly ItemSegment[], maxCharacters: number): Chunk[] {
  const needed = Math.ceil(sizeOf(blocks) / maxCharacters);
  if (needed <= 1 || blocks.length === 1) return [blocks];
  const halves = splitChunk(blocks, items, Math.floor(needed / 2) / needed);
  return halves.flatMap((half) => chunksOf(half, items, maxCharacters));
}

/** Cuts two or more blocks in two, near `share` of their text. */
export function splitChunk(blocks: Chunk, items: readonly ItemSegment[], share = 0.5): [Chunk, Chunk] {
  const headingsAt = overlapIndex(items.map(({ heading: { start }, level }) => ({ start, end: start + 1, level })));
  const total = sizeOf(blocks);
  let best = { at: 1, cost: Infinity };
  let before = 0;
  for (const [at, block] of blocks.entries()) {
    const cost = Math.abs(before / total - share) + cutCost(blocks[at - 1], block, headingsAt(block)[0]?.level);
    if (cost < best.cost) best = { at, cost };
    before += sizeOf([block]);
  }
  return [blocks.slice(0, best.at), blocks.slice(best.at)];
}

function cutCost(previous: PromptBlock | undefined, { cell }: PromptBlock, level: number | undefined): number {
  if (!previous) return Infinity;
  if (level !== undefined) return level === 1 ? cutCosts.item : cutCosts.subItem;
  const isSameRow = cell && cell.table === previous.cell?.table && cell.row === previous.cell.row;
  return isSameRow ? cutCosts.withinRow : cutCosts.block;
}

function sizeOf(blocks: Chunk): number {
  return blocks.reduce((sum, { content }) => sum + content.length + numberLength, 0);
}
