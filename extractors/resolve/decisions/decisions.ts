// Chooses the decisions and their outcomes.

import type { DecisionAnnotation } from '../../annotations/annotation.ts';
import { accepted } from '../../tagger/decode/choice.ts';
import { type Constraints, constrained, type Resolved } from '../constraints.ts';
import { historyConvention, regionAdmits } from '../regions/admission.ts';
import { adoptionHasGrounds } from './adoptions.ts';
import { type DecisionContext, withinItems } from './context.ts';
import {
  clausesJoin,
  coversSentences,
  endsWithItem,
  labelJoins,
  resultHasSubject,
  resultIsStatedOnce,
  resultJoinsMotion,
  rulesGiveEdges,
  sentenceIsWhole,
} from './extents.ts';
import {
  itemHasVerdict,
  labelConvention,
  lostMotionCounts,
  ownResolutionCounts,
  votedMotionCounts,
  voteImpliesDecision,
} from './implied.ts';
import { withOperative } from './operative.ts';
import { decisionAt } from './outcomes.ts';
import { failedUndoingChangesNothing } from './reconsideration.ts';
import { motionIsDecidedOnce, tallyIsNoDecision } from './repeats.ts';
import { onlyWinningOptionIsAdopted, rowHasVerdict } from './rows.ts';
import { allSettled } from './settle.ts';
import {
  amendmentIsPartOfMotion,
  openTextIsNotDecided,
  recommendationIsNotDecided,
  reportIsNotDecided,
} from './undecided.ts';

export const decisionConstraints: Constraints<DecisionAnnotation, DecisionContext> = {
  // Which text decides
  lostMotionCounts,
  recommendationIsNotDecided,
  reportIsNotDecided,
  openTextIsNotDecided,
  adoptionHasGrounds,
  amendmentIsPartOfMotion,
  itemHasVerdict,
  ownResolutionCounts,
  votedMotionCounts,
  voteImpliesDecision,
  // Where it starts and ends
  rulesGiveEdges,
  coversSentences,
  endsWithItem,
  resultJoinsMotion,
  clausesJoin,
  labelJoins,
  resultHasSubject,
  rowHasVerdict,
  // One decision for each motion
  resultIsStatedOnce,
  motionIsDecidedOnce,
  tallyIsNoDecision,
  sentenceIsWhole,
  onlyWinningOptionIsAdopted,
  failedUndoingChangesNothing,
};

/** These keep closed text out of a decision, or keep a lost motion from passing. */
const binding = ['endsWithItem', 'lostMotionCounts', 'onlyWinningOptionIsAdopted', 'failedUndoingChangesNothing'];

/** The constraints that a profile may waive. */
export const decisionConventions: readonly string[] = [
  historyConvention,
  labelConvention,
  ...Object.keys(decisionConstraints).filter((name) => !binding.includes(name)),
];

export function resolveDecisions(given: DecisionContext): Resolved<DecisionAnnotation> {
  const context = withinItems(given);
  const proposed = accepted(context, 'decision').map((each) => decisionAt(each, context.rules.segmented));
  // Even if it is waived, `labelJoins` joins the passages that the profile itself marks as one decision.
  const waived = decisionConventions.filter((name) => name !== 'labelJoins' && given.waived?.includes(name));
  // The text of another meeting must be cut off before it can give an outcome.
  const { facts, dropped } = constrained(
    proposed,
    { ...decisionConstraints, regionAdmits },
    context,
    waived,
    allSettled,
  );
  return { facts: withOperative(facts, context.headings, context), dropped };
}
