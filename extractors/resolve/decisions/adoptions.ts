// Drops an adoption that the network only guesses.

import { carried } from '#extractors/annotations/proposal.ts';
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { isOperative, outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isResultLine } from '#extractors/parse/decisions/result-lines.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { type Decision, type DecisionContext, isMoved, itemAround, reportedOutcome, votesOn } from './context.ts';

/** The probability from which the network alone may call a plain statement an adoption. */
const minUngrounded = 0.7;
/** A body acts only by motion if so many of its decisions, and this share of them, are moved and voted on. */
const byMotion = { motions: 4, share: 0.6 } as const;
/** Below this joint probability of a decision and its outcome, a noting or an unknown outcome needs grounds too. */
const minGuess = 0.4;

/** "The papers were sent with the notice.": a doubtful adoption needs a word that decides or orders, a vote or a label. */
export function adoptionHasGrounds(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { segmented } = context.rules;
  if (context.isAdapted || eraOf(context.rules) === 'old') return decisions;
  const { formal, soft } = decisionMatchers(segmented.lexicon);
  const voted = new Set(decisions.filter((each, i) => votesOn(each, decisions[i + 1], context).length > 0));
  const motions = [...voted].filter((each) => isMoved(hull(spansIn(segmented.layout.blocks, each)), segmented));
  const prose = decisions.filter((each) => !isResultLine(each, segmented));
  const actsByMotion = motions.length >= Math.max(byMotion.motions, byMotion.share * prose.length);
  return decisions.filter((decision) => {
    if (actsByMotion && !voted.has(decision) && isOnlyProposed(decision, motions, context)) return false;
    const { proposed, candidate, confidence } = decision;
    if (candidate?.verdict || confidence >= minUngrounded) return true;
    const isGuess = confidence * Math.max(...(candidate?.values.outcome ?? [1])) < minGuess;
    if (proposed !== 'adopted' && !(isGuess && (proposed === 'unknown' || proposed === 'noted'))) return true;
    const paragraph = hull(spansIn(segmented.layout.blocks, decision));
    const decides = [formal, soft].some((each) => hasPhrase(each, sliceOf(segmented.folded, paragraph)));
    return (
      decides ||
      carried.has(outcomeIn(segmented, [decision])?.outcome) ||
      (!isGuess && isOperative(segmented, [decision])) ||
      spansIn(context.votes, itemAround(decision, context)).length > 0
    );
  });
}

/** Without a vote, "Reappoint Ada Quill" is a proposal, which a motion in its item may then adopt. */
function isOnlyProposed(decision: Decision, motions: readonly Decision[], context: DecisionContext): boolean {
  const { segmented } = context.rules;
  if (!carried.has(decision.proposed) || isResultLine(decision, segmented)) return false;
  const item = itemAround(decision, context);
  const paragraph = hull(spansIn(segmented.layout.blocks, decision));
  const { rule } = decision.candidate?.verdict ?? {};
  if (rule || isMoved(paragraph, segmented)) return false;
  return (
    !reportedOutcome(decision, segmented) && (spansIn(motions, item).length > 0 || !outcomeIn(segmented, [decision]))
  );
}
