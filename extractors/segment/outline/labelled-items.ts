// Finds the items that are divided by section labels. A list or a row of subheadings in such a section is no outline.
//
//   16 Local plan for the harbour      ← the item, although its list has more entries than the minutes have items
//   Recommendation
//   a. Traffic
//   b. Water supply
import { firstLine, type Line } from '../../layout/model.ts';
import type { Candidate, OutlineInput } from '../headings/heading.ts';
import { compareProminence } from '../headings/prominence.ts';
import { bestChain, styleSimilarity } from '../numbering/chain.ts';
import { sectionLabel } from '../sections/labels.ts';
import { segmentThresholds as t } from '../thresholds.ts';

const itemSections: readonly unknown[] = ['background', 'recommendation', 'decision'];

/** If `inner` begins in a section of a more prominent numbered heading, returns the chain of such headings. */
export function enclosingChain(inner: Candidate | undefined, input: OutlineInput): readonly Candidate[] {
  const numbered = input.candidates.filter(({ mark }) => mark);
  const head = numbered.findLast(
    (each) => (!inner || (each.at < inner.at && outranks(each, inner))) && labelBetween(each, inner, input),
  );
  if (!head) return [];
  const peers = numbered.filter((each) => styleSimilarity(head, each) > t.restartSimilarity && !outranks(head, each));
  return bestChain(peers, () => null, input.blockCount).members;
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
  const { layout, folded, lexicon } = input.source;
  const block = layout.blocks.slice(head.at + head.blocks, next?.at).find((each) => {
    const label = sectionLabel(layout, folded, lexicon, each);
    return label?.bodyStart === each.end && itemSections.includes(label.role);
  });
  const isStyled = head.style.bold || head.style.underlined || head.score >= t.chainFloor;
  return block && isStyled && compareProminence(head.line, firstLine(block)) >= 0 ? firstLine(block) : undefined;
}

function outranks(a: Candidate, b: Candidate): boolean {
  return compareProminence(a.line, b.line) > 0;
}
