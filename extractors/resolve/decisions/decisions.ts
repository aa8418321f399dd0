// Chooses the decisions and their outcomes.

import type { DecisionAnnotation } from '../../annotations/annotation.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { constrained, type Resolved } from '../constraints.ts';
import { adoptionHasGrounds, adoptionIsNotNegated, amendmentAmends } from './adoptions.ts';
import { type DecisionContext, withinItems } from './context.ts';
import {
  clausesJoin,
  endsWithItem,
  labelJoins,
  resultHasSubject,
  resultIsStatedOnce,
  resultJoinsMotion,
  rulesGiveEdges,
} from './extents.ts';
import {
  bareResultLeads,
  dittoRepeats,
  lostRivalIsNotOutcome,
  outcomeAgreesWithVote,
  outcomeFollowsEffect,
  rareOutcomeHasGrounds,
  rulesFollowMotion,
} from './grounds.ts';
import { labelHasDecision, lostMotionCounts, mainMotionCounts, voteImpliesDecision } from './implied.ts';
import { withOperative } from './operative.ts';
import { decisionAt } from './outcomes.ts';
import {
  amendmentIsPartOfMotion,
  backgroundIsNotDecided,
  earlierMeetingIsNotThis,
  openTextIsNotDecided,
  recommendationIsNotDecided,
  reportIsNotDecided,
  speechIsNotDecided,
} from './undecided.ts';

const constraints = {
  // Which text decides
  lostMotionCounts,
  earlierMeetingIsNotThis,
  recommendationIsNotDecided,
  backgroundIsNotDecided,
  reportIsNotDecided,
  speechIsNotDecided,
  openTextIsNotDecided,
  adoptionHasGrounds,
  amendmentIsPartOfMotion,
  mainMotionCounts,
  labelHasDecision,
  voteImpliesDecision,
  // Where it starts and ends
  rulesGiveEdges,
  endsWithItem,
  resultJoinsMotion,
  clausesJoin,
  labelJoins,
  resultHasSubject,
  // What its outcome is
  rulesFollowMotion,
  lostRivalIsNotOutcome,
  rareOutcomeHasGrounds,
  bareResultLeads,
  outcomeFollowsEffect,
  outcomeAgreesWithVote,
  adoptionIsNotNegated,
  resultIsStatedOnce,
  amendmentAmends,
  dittoRepeats,
};

export function resolveDecisions(given: DecisionContext): Resolved<DecisionAnnotation> {
  const context = withinItems(given);
  const proposed = accepted(context, 'decision').map((each) => decisionAt(each, context.rules.segmented));
  const { facts, dropped } = constrained(proposed, constraints, context);
  return { facts: withOperative(facts, context.headings, context), dropped };
}
