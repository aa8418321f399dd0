// Arranges the paragraphs in a tree by their type: each governs the less prominent ones that follow it.
//
//   **4. Roof**          governs a background and a decision, so it is an item
//   **Background**       governs the next two
//   _Tenders_            lies under a label, so it is none
//   Three were received.
//   **Decision**

import { type Block, firstLine } from '#extractors/layout/model.ts';
import { compareProminence } from '#extractors/outline/headings/prominence.ts';
import type { PreparedText } from '#extractors/outline/prepared-text.ts';
import { sectionLabel } from '#extractors/outline/sections/labels.ts';
import { memoised } from '#extractors/text/memoised.ts';
import type { SectionRole } from '#schemas/record.ts';
import { listEntries } from './lists.ts';

export interface Branch {
  readonly block: Block;
  readonly label: SectionRole | undefined;
  readonly isNumbered: boolean;
  /** The paragraphs that govern it, the nearest last. */
  readonly above: readonly Branch[];
  /** The section labels that it governs, and how many of them are of decisions. */
  labels: number;
  decisions: number;
}

/** Of two paragraphs in the same type, a numbered one governs an unnumbered one. */
export const hierarchyOf = memoised((segmented: PreparedText): ReadonlyMap<Block, Branch> => {
  const { layout, folded, lexicon } = segmented;
  const numbered = new Set(listEntries(segmented).map(({ block }) => block));
  let open: Branch[] = [];
  const branches = layout.blocks.map((block, i): [Block, Branch] => {
    const label = sectionLabel(layout, folded, lexicon, block)?.role;
    const previous = layout.blocks[i - 1];
    const followsNumber =
      previous !== undefined && numbered.has(previous) && !/\p{Ll}{4}/u.test(firstLine(previous).text);
    const isNumbered = !label && (numbered.has(block) || followsNumber);
    const governs = (other: Branch): boolean =>
      (compareProminence(firstLine(other.block), firstLine(block)) || Number(other.isNumbered && !isNumbered)) > 0;
    const above = open.filter(governs);
    for (const other of label ? above : []) {
      other.labels++;
      other.decisions += Number(label === 'decision');
    }
    const branch = { block, label, isNumbered, above, labels: 0, decisions: 0 };
    open = [...above, branch];
    return [block, branch];
  });
  return new Map(branches);
});
