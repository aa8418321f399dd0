// Constraints on `adopted`, which the network gives whenever it knows no better.

import { passagesOf } from '../../annotations/annotation.ts';
import { spansIn } from '../../annotations/spans.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import { findPhrases, hasPhrase } from '../../text/phrases/matcher.ts';
import { sentencesIn } from '../../text/sentences.ts';
import { sliceOf } from '../../text/span.ts';
import { type Decision, type DecisionContext, itemAround } from './context.ts';
import { carried } from './outcomes.ts';

/** Characters of a decision that only approves what was recommended. */
const maxApprovalLength = 80;

/** "The minutes were not approved.", "The council refuses the motion, as …": the words contradict an adoption. */
export function adoptionIsNotNegated(
  decisions: readonly Decision[],
  { rules: { segmented } }: DecisionContext,
): Decision[] {
  const { layout, folded, lexicon } = segmented;
  return decisions.map((decision) => {
    const [first] = carried.has(decision.outcome) ? sentencesIn(layout.text, decision, lexicon) : [];
    if (!first) return decision;
    const words = sliceOf(folded, first);
    const approvals = findPhrases(decisionMatchers(lexicon).outcomes, words).filter(({ meaning }) =>
      carried.has(meaning),
    );
    const isNegated = approvals.length > 0 && hasPhrase(resultMatchers(lexicon).negations, words);
    const stated = outcomeIn(segmented, passagesOf(decision))?.outcome;
    const isDenied = stated ? stated === 'rejected' && outcomeIn(segmented, [first])?.outcome === stated : isNegated;
    return isDenied ? { ...decision, outcome: stated ?? 'unknown', outcomeWords: undefined } : decision;
  });
}

/** "Approved." below "Recommendation: that the report be noted" notes it. */
export function recommendationGivesEffect(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { folded, lexicon } = context.rules.segmented;
  const recommendations = accepted(context, 'recommendation');
  return decisions.map((decision) => {
    const item = itemAround(decision, context);
    const isApproval = decision.outcome === 'adopted' && decision.end - decision.start < maxApprovalLength;
    if (!isApproval || spansIn(decisions, item).length > 1) return decision;
    const stated = spansIn(recommendations, item).flatMap((each) =>
      findPhrases(decisionMatchers(lexicon).outcomes, sliceOf(folded, each)),
    );
    const [outcome, other] = new Set(stated.map(({ meaning }) => meaning).filter((each) => each !== 'recommended'));
    return !other && (outcome === 'noted' || outcome === 'elected') ? { ...decision, outcome } : decision;
  });
}
