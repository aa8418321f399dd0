// Constraints that add a decision which the network finds unlikely, but the document implies.
import { passagesOf, type VoteAnnotation } from '../../annotations/annotation.ts';
import { byStart, overlap, spansIn } from '../../annotations/spans.ts';
import { outcomeIn } from '../../parse/decisions/outcome.ts';
import { factsIn } from '../../parse/votes/vote-text.ts';
import type { Candidate } from '../../sources/tagger/decode/candidates.ts';
import { accepted } from '../../sources/tagger/decode/choice.ts';
import type { Span } from '../../text/span.ts';
import { type Decision, type DecisionContext, itemAround } from './context.ts';
import { decisionAt } from './outcomes.ts';

/** "Ek moved to sell the boat. The motion was lost." */
export function lostMotionCounts(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const lost = accepted(context, 'decision', ({ outcome }) => outcome === 'rejected' || outcome === 'withdrawn');
  const verdicts = new Set(decisions.map(({ candidate }) => candidate?.verdict));
  const added = lost.filter(({ verdict }) => verdict && !verdicts.has(verdict));
  return [...decisions, ...added.map((each) => decisionAt(each, context.rules.segmented))];
}

/** "Decision: As proposed." in an item that has no other. */
export function labelHasDecision(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const labelled = accepted(context, 'decision', ({ rule }) => rule === 'decision-label');
  const quoted = accepted(context, 'earlierDecision');
  const own = labelled.filter((each) => each.verdict?.rule === 'decision-label' && spansIn(quoted, each).length === 0);
  return withLikeliest(decisions, own, own, context);
}

/** "Carried 6-0." in an item without a decision, if a parser can read the vote. */
export function voteImpliesDecision(decisions: readonly Decision[], context: DecisionContext): Decision[] {
  const { segmented, reading } = context.rules;
  const isParsed = (vote: VoteAnnotation): boolean => {
    const facts = factsIn(passagesOf(vote), { segmented, context: reading.context });
    return Boolean(
      facts.result ?? facts.majority ?? facts.counts.yes ?? facts.ballots[0] ?? outcomeIn(segmented, [vote]),
    );
  };
  const settled = context.votes.filter((vote) => (vote.result === 'pass' || vote.result === 'fail') && isParsed(vote));
  const candidates = context.candidates.filter(({ role }) => role === 'decision');
  const found = withLikeliest(decisions, settled, candidates, context).toSorted(byStart);
  // Without a candidate, the words of the vote are all that the minutes say.
  const stated = settled.flatMap(({ start, end, source, confidence }): Decision[] => {
    const outcome = outcomeIn(segmented, [{ start, end }])?.outcome;
    const isAlone = spansIn(found, itemAround({ start, end }, context)).length === 0;
    return outcome && isAlone ? [{ start, end, source, confidence, role: 'decision', outcome }] : [];
  });
  return [...found, ...stated];
}

/** Adds the likeliest candidate of each item that has one of the `grounds` but no decision. */
function withLikeliest(
  decisions: readonly Decision[],
  grounds: readonly Span[],
  candidates: readonly Candidate[],
  context: DecisionContext,
): Decision[] {
  const items = new Map(grounds.map((each) => itemAround(each, context)).map((item) => [item.start, item]));
  const added = [...items.values()].flatMap((item) => {
    if (spansIn(decisions, item).length > 0) return [];
    const own = spansIn(candidates, item).filter((each) => overlap(each, item) === each.end - each.start);
    return own.toSorted((a, b) => b.probability - a.probability).slice(0, 1);
  });
  return [...decisions, ...added.map((each) => decisionAt(each, context.rules.segmented))];
}
