// Chooses the decisions and their outcomes.
import type { DecisionAnnotation } from '../../annotations/annotation.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { constrained, type Resolved } from '../constraints.ts';
import type { DecisionContext } from './context.ts';
import { endsWithItem, passagesJoin, resultJoinsMotion, rulesGiveEdges } from './extents.ts';
import {
  dittoRepeats,
  lostRivalIsNotOutcome,
  outcomeAgreesWithVote,
  outcomeFollowsEffect,
  rareOutcomeHasGrounds,
  rulesFollowMotion,
} from './grounds.ts';
import { labelHasDecision, lostMotionCounts, voteImpliesDecision } from './implied.ts';
import { withOperative } from './operative.ts';
import { decisionAt } from './outcomes.ts';
import {
  amendmentIsPartOfMotion,
  backgroundIsNotDecided,
  earlierMeetingIsNotThis,
  openTextIsNotDecided,
  recommendationIsNotDecided,
  reportIsNotDecided,
} from './undecided.ts';

const constraints = {
  // Which text decides
  lostMotionCounts,
  earlierMeetingIsNotThis,
  recommendationIsNotDecided,
  backgroundIsNotDecided,
  reportIsNotDecided,
  openTextIsNotDecided,
  amendmentIsPartOfMotion,
  labelHasDecision,
  voteImpliesDecision,
  // Where it starts and ends
  rulesGiveEdges,
  endsWithItem,
  resultJoinsMotion,
  passagesJoin,
  // What its outcome is
  rulesFollowMotion,
  lostRivalIsNotOutcome,
  rareOutcomeHasGrounds,
  outcomeFollowsEffect,
  outcomeAgreesWithVote,
  dittoRepeats,
};

export function resolveDecisions(context: DecisionContext): Resolved<DecisionAnnotation> {
  const proposed = accepted(context, 'decision').map((each) => decisionAt(each, context.rules.segmented));
  const { facts, dropped } = constrained(proposed, constraints, context);
  return { facts: withOperative(facts, context.headings, context), dropped };
}
