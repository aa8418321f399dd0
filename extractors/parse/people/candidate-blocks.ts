// Finds the paragraphs that may contain a phrase of an index.
import type { Block } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import type { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';

/** Returns the candidate paragraphs, excluding printed agendas and tables of contents. */
export function candidateBlocks(segmented: Segmented, index: PhraseIndex): Block[] {
  return [...keysOf(segmented)].flatMap(([block, own]) => (index.hasCandidate(own) ? block : []));
}

/** Cached word keys of a document's paragraphs, shared by several rules. */
const keysOf = memoised((segmented: Segmented): ReadonlyMap<Block, WordKeys> => {
  const { layout, folded, announced } = segmented;
  const apart = new Set(announced);
  const blocks = layout.blocks.filter((block) => block.start < layout.bodyEnd && !apart.has(block));
  return new Map(blocks.map((block) => [block, wordKeysWithin(folded, block.start, block.end)]));
});
