// Completes a decision whose sentence goes on after a line break, where the layout has started a new paragraph.
//
//   Motion by Ek to repair the roof. Second by
//   Holm. Motion carried.

import { hull, indexAfter, spansIn } from '#extractors/annotations/spans.ts';
import type { Block } from '#extractors/layout/model.ts';
import { layoutThresholds } from '#extractors/layout/thresholds.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { decisionThresholds } from '#extractors/parse/decisions/thresholds.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Decision, type DecisionContext, itemAround } from './context.ts';

/** Letters of an article, a preposition or a conjunction. */
const maxLinkLength = 4;

export function lineBreakEndsNoSentence(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { segmented, reading } = context.rules;
  const { layout, lexicon } = segmented;
  return decisions.map((decision, i) => {
    const at = indexAfter(layout.blocks, decision.end);
    const [block, next] = [layout.blocks[at - 1], layout.blocks[at]];
    if (block?.end !== decision.end || !next || next.cell || next.isNote) return decision;
    const [rest] = sentencesIn(layout.text, next, lexicon);
    const limit = Math.min(itemAround(decision, context).end, decisions[i + 1]?.start ?? Infinity);
    if (!rest || rest.end > limit || !/^\p{L}[^:]{1,400}[.;]$/u.test(sliceOf(layout.text, rest))) return decision;
    const isOwn = (): boolean =>
      spansIn(context.votes, rest).length > 0 ||
      statementsIn(rest, segmented, reading.context).some(({ kind }) => kind !== 'other');
    const goesOn = /^[\p{L}\d,]\n\p{Ll}{2}/u.test(layout.text.slice(decision.end - 1, rest.end))
      ? spansIn(context.votes, rest).length === 0 || spansIn(context.votes, decision).length > 0
      : !block.cell && (needsWord(block, segmented) || (isWrapped(block, next, segmented) && !isOwn()));
    if (!goesOn) return decision;
    const passages = decision.passages?.map((each, j, all) => (j === all.length - 1 ? hull([each, rest]) : each));
    return { ...decision, end: rest.end, ...(passages && { passages }) };
  });
}

const lastWordOf = ({ lines }: Block): string => lines.at(-1)?.words.at(-1)?.word.text ?? '';

/** "Second ~by~", "the Clerk ~and~" */
function needsWord(block: Block, { lexicon: { language } }: Segmented): boolean {
  const word = lastWordOf(block);
  return /^\p{Ll}{1,9}$/u.test(word) && [language.general.leadingWords, language.general.and].flat().includes(word);
}

/** A long line ends in such a word or within a name, and the next follows directly in the same type. */
function isWrapped(block: Block, next: Block, { lexicon: { language } }: Segmented): boolean {
  const [above, below] = [block.lines.at(-1), next.lines[0]];
  if (!above || !below || above.page !== below.page || above.bold !== below.bold) return false;
  const isDirectly =
    below.baseline - above.baseline < layoutThresholds.linePitchEm * above.size &&
    Math.abs(below.box[0] - above.box[0]) < layoutThresholds.indentPt;
  const word = lastWordOf(block);
  const endsOpen =
    (word.length <= maxLinkLength && language.general.functionWords.includes(word)) ||
    /^\p{Lu}\p{Ll}{1,30}$/u.test(word);
  const opensSentence = language.general.functionWords.includes(below.words[0]?.word.text.toLowerCase() ?? '');
  return isDirectly && endsOpen && !opensSentence && above.words.length >= decisionThresholds.fullLineWords;
}
