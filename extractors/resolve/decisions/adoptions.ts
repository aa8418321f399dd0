// Drops an adoption or election that the network only guesses.

import { hull, spansIn } from '../../annotations/spans.ts';
import { eraOf } from '../../assemble/era.ts';
import { hasGrounds } from '../../parse/decisions/grounds.ts';
import { decisionMatchers } from '../../parse/decisions/matchers.ts';
import { isOperative, outcomeIn } from '../../parse/decisions/outcome.ts';
import { hasPhrase } from '../../text/phrases/matcher.ts';
import { sliceOf } from '../../text/span.ts';
import { type Decision, type DecisionContext, isFormal, isWon, itemAround, votesOn } from './context.ts';
import { carried } from './outcomes.ts';

/** The probability from which the network alone may call a plain statement an adoption. */
const minUngrounded = 0.7;
/** Below this joint probability of a decision and its outcome, a noting or an unknown outcome needs grounds too. */
const minGuess = 0.4;

/** "The papers were sent with the notice.": a doubtful adoption needs a word that decides or orders, a vote or a label. */
export function adoptionHasGrounds(decisions: readonly Decision[], context: DecisionContext): readonly Decision[] {
  const { segmented } = context.rules;
  const stated = decisions.filter((_, i) => !isOnlyNames(decisions, i, context));
  if (context.isAdapted || eraOf(context.rules) === 'old') return stated;
  const { formal, soft } = decisionMatchers(segmented.lexicon);
  return stated.filter((decision) => {
    const { outcome, candidate, confidence } = decision;
    if (candidate?.verdict || confidence >= minUngrounded) return true;
    const isGuess = confidence * Math.max(...(candidate?.values.outcome ?? [1])) < minGuess;
    if (outcome !== 'adopted' && !(isGuess && (outcome === 'unknown' || outcome === 'noted'))) return true;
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

/** Names alone look like an election. With an office, below the item's labelled decision, they are a signature. */
function isOnlyNames(decisions: readonly Decision[], i: number, context: DecisionContext): boolean {
  const [decision, { segmented }] = [decisions[i], context.rules];
  if (decision?.outcome !== 'elected' || decision.candidate?.verdict) return false;
  const [item, votes] = [itemAround(decision, context), votesOn(decision, decisions[i + 1], context)];
  const [texts, all] = [[decision, ...votes], spansIn(decisions, item)];
  if (outcomeIn(segmented, texts) || hasGrounds('elected', spansIn(context.headings, item), segmented)) return false;
  if (votes.length === 0 && all.some(isFormal)) return true;
  return !hasGrounds('elected', texts, segmented) && (!votes.some(isWon) || all.length > 1);
}
