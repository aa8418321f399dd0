// Chooses the decisions, and links each with what gives its outcome.

import type { DecisionAnnotation } from '#extractors/annotations/annotation.ts';
import { accepted } from '#extractors/tagger/decode/choice.ts';
import { type Constraints, constrained, type Resolved } from '../constraints.ts';
import { historyConvention, regionAdmits } from '../regions/admission.ts';
import { adoptionHasGrounds } from './adoptions.ts';
import { formNamesAreLeftOut, nameIsNotDecided, signatureIsNoElection } from './bare-names.ts';
import { joinConventions, passagesJoin } from './clauses.ts';
import { type DecisionContext, type UnlinkedDecision, withinItems } from './context.ts';
import { entryIsDecision, onlyItemKeepsDecisions } from './entries.ts';
import { endsWithItem, resultHasSubject, rulesGiveEdges, sentenceIsWhole } from './extents.ts';
import { proposalHasGrounds } from './grounds.ts';
import { itemHasVerdict, labelConvention, ownResolutionCounts, voteImpliesDecision } from './implied.ts';
import { lineBreakEndsNoSentence } from './line-breaks.ts';
import { allLinked } from './links.ts';
import { motionConventions, oneDecisionPerMotion } from './motions/one-decision.ts';
import { otherGrantIsDecided } from './other-grants.ts';
import { decisionAt } from './proposals.ts';
import { onlyWinningOptionIsAdopted, rowHasVerdict } from './rows.ts';
import {
  caseIsNotDecided,
  debateIsNotDecided,
  recommendationIsNotDecided,
  reportConventions,
  reportIsNotDecided,
  taskIsNotDecided,
} from './undecided.ts';

export const decisionConstraints: Constraints<UnlinkedDecision, DecisionContext> = {
  // Which text decides
  onlyItemKeepsDecisions,
  caseIsNotDecided,
  nameIsNotDecided,
  recommendationIsNotDecided,
  reportIsNotDecided,
  adoptionHasGrounds,
  itemHasVerdict,
  ownResolutionCounts,
  voteImpliesDecision,
  debateIsNotDecided,
  taskIsNotDecided,
  // Where it starts and ends
  rulesGiveEdges,
  sentenceIsWhole,
  lineBreakEndsNoSentence,
  entryIsDecision,
  endsWithItem,
  // One decision for each motion
  signatureIsNoElection,
  passagesJoin,
  otherGrantIsDecided,
  oneDecisionPerMotion,
  resultHasSubject,
  rowHasVerdict,
  onlyWinningOptionIsAdopted,
  formNamesAreLeftOut,
  // The regions cut off a footer or another meeting's text before it can give an outcome.
  regionAdmits,
  // Whether its proposed outcome stands. This one must be the last.
  proposalHasGrounds,
};

/** The constraints that a profile may waive whole. The others keep closed text out of a decision, or a lost motion from passing. */
const waivable: readonly string[] = [
  'nameIsNotDecided',
  'formNamesAreLeftOut',
  'recommendationIsNotDecided',
  'adoptionHasGrounds',
  'itemHasVerdict',
  'ownResolutionCounts',
  'voteImpliesDecision',
  'rulesGiveEdges',
  'resultHasSubject',
  'rowHasVerdict',
];

/** All keys that a profile can learn to waive: those of whole constraints, and those of their parts. */
export const decisionConventions: readonly string[] = [
  historyConvention,
  labelConvention,
  ...Object.values(reportConventions),
  ...waivable,
  ...Object.values(motionConventions),
  ...Object.values(joinConventions),
];

export function resolveDecisions(given: DecisionContext): Resolved<DecisionAnnotation> {
  const context = withinItems(given);
  const proposed = accepted(context, 'decision').map((each) => decisionAt(each, context.rules.segmented));
  const waived = waivable.filter((name) => given.waived?.includes(name));
  const { readings, dropped } = constrained(proposed, decisionConstraints, context, waived);
  return { facts: allLinked(readings, context), dropped };
}
