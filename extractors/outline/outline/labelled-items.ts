// Finds the items that are divided by section labels. A list or a row of subheadings in such a section is no outline.
//
//   16 Local plan for the harbour      ← the item, although its list has more entries than the minutes have items
//   Recommendation
//   a. Traffic
//   b. Water supply

import { type Block, firstLine, type Line } from '#extractors/layout/model.ts';
import type { SectionRole } from '#schemas/record.ts';
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { compareProminence } from '../headings/prominence.ts';
import type { SourceText } from '../model.ts';
import { bestChain, styleSimilarity } from '../numbering/chain.ts';
import { sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** The sections whose labels only occur inside an item. */
export const itemSections: readonly SectionRole[] = ['background', 'recommendation', 'decision'];

/** Such a label on a line of its own. */
export function isItemLabel({ layout, folded, lexicon }: SourceText, block: Block): boolean {
  const label = sectionLabel(layout, folded, lexicon, block);
  return label?.bodyStart === block.end && itemSections.includes(label.role);
}

/**
 * The chain of more prominent numbered headings that `inner` is part of, if any: `inner` begins in a section of one,
 * or under one of a whole series, or is a list without text in front of labelled items.
 */
export function enclosingChain(inner: readonly Candidate[], input: OutlineInput): readonly Candidate[] {
  const [first, last] = [inner[0], inner.at(-1)];
  const numbered = input.candidates.filter(({ mark }) => mark);
  const higher = numbered.filter((each) => !first || outranks(each, first));
  const above = higher.filter(({ at }) => !first || at < first.at);
  const isList = first && last && last.at - first.at < 2 * inner.length && inner.length >= t.minParts;
  const labelled =
    above.findLast((each) => labelBetween(each, first, input)) ??
    higher.find((each, i) => isList && each.at > last.at && labelBetween(each, higher[i + 1], input));
  const head = labelled ?? above.at(-1);
  if (!head) return [];
  const peers = numbered.filter((each) => styleSimilarity(head, each) > t.restartSimilarity && !outranks(head, each));
  const { members } = bestChain(peers, () => null, input.blockCount);
  const isSeries = members.includes(head) && members.filter((each) => higher.includes(each)).length >= t.minParts;
  return labelled || (first && isSeries && !members.some((each) => inner.includes(each))) ? members : [];
}

/** Without the subheadings of an item that has a section label above the first of them, if the label outranks them or their bold lead. */
export function outsideSections(
  subs: readonly Candidate[],
  top: readonly Candidate[],
  input: OutlineInput,
): Candidate[] {
  return [...Map.groupBy(subs, (sub) => top.findLast(({ at }) => at < sub.at))].flatMap(([parent, own]) => {
    const label = parent && labelBetween(parent, own[0], input);
    return own.filter((sub) => !label || compareProminence(sub.line, label) >= Number(sub.runIn));
  });
}

/** The first label below a heading that has a line to itself, if the heading stands out at least as much. */
function labelBetween(head: Candidate, next: Candidate | undefined, input: OutlineInput): Line | undefined {
  const { source } = input;
  const block = source.layout.blocks.slice(head.at + head.blocks, next?.at).find((each) => isItemLabel(source, each));
  const isStyled = head.style.bold || head.style.underlined || head.score >= t.chainFloor;
  return block && isStyled && compareProminence(head.line, firstLine(block)) >= 0 ? firstLine(block) : undefined;
}

function outranks(a: Candidate, b: Candidate): boolean {
  return compareProminence(a.line, b.line) > 0;
}
