// Gives an outcome to the decisions that do not come from the tagger: those of the rules, a profile or a reviewer.

import { type Annotation, type DecisionAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { expectedOutcome } from '#extractors/annotations/expected-outcome.ts';
import { merge, ruleAnnotations } from '#extractors/annotations/merge.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import { byStart, spanDice } from '#extractors/annotations/spans.ts';
import { hasExtent, paired } from '#extractors/assemble/completion.ts';
import type { Annotated } from '#extractors/assemble/draft.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { constrained } from '../constraints.ts';
import type { Decision } from './context.ts';
import { proposalHasGrounds } from './grounds.ts';
import { allLinked } from './links.ts';
import { oneDecisionPerMotion } from './motions/one-decision.ts';

/** Span similarity from which a lower source's outcome serves for a text that states none. */
const sameOutcome = 0.5;

/** Links the standing decisions among `found`. A profile may have changed the votes or the wording of a linked one. */
export function withFinalOutcomes(
  input: Annotated,
  found: readonly Annotation[] = input.annotations,
  waived: readonly string[] = [],
): Annotated {
  const { annotations } = input;
  const all = merge(annotations, 'decision').sort(byStart);
  const open = new Set<Annotation>(
    all.filter((each) => (!each.isLinked || each.source === 'profile') && found.includes(each)),
  );
  if (open.size === 0) return input;
  const [headings, votes] = [merge(annotations, 'heading').sort(byStart), merge(annotations, 'vote').sort(byStart)];
  const context = { rules: input, headings, votes, waived };
  // A profile or a reviewer has said which passages are decisions, while the rules only propose them.
  const isProposed = all.every((each) => each.source === 'rules' && open.has(each));
  const constraints = isProposed ? { oneDecisionPerMotion, proposalHasGrounds } : { proposalHasGrounds };
  const { readings, dropped } = constrained(all.map(unlinked), constraints, { ...context, candidates: [] });
  const finalAt = Map.groupBy<number, Annotation>([...allLinked(readings, context), ...dropped], ({ start }) => start);
  const final = annotations.flatMap((each) => (open.has(each) ? (finalAt.get(each.start)?.shift() ?? []) : each));
  // What is left has come from the order of the motions.
  const added = (isProposed ? [...finalAt.values()].flat() : []).flatMap((each): Annotation[] =>
    each.role === 'decision' ? [{ ...each, source: 'rules', rule: each.rule ?? 'decision-motion' }] : [],
  );
  return { ...input, annotations: [...final, ...added] };
}

export function unlinked({ outcome = 'unknown', ...decision }: DecisionAnnotation): Decision {
  const { reading: proposed = outcome, result } = decision.proposal ?? {};
  const isListed = decision.constraints?.includes('listedOutcome');
  return { ...decision, proposed, result, isListed };
}

/** A decision that is only marked keeps the outcome that a lower source gave its text, or takes the one that it states. */
export function withOutcomes(
  added: readonly Annotation[],
  { annotations, segmented }: Annotated,
): readonly Annotation[] {
  const own = added.filter((each) => each.role === 'decision');
  if (own.every(({ outcome }) => outcome)) return added;
  const pairs = paired(own, merge(annotations, 'decision'), ruleAnnotations(annotations, 'decision'));
  return added.map((each) => {
    if (each.role !== 'decision' || each.outcome) return each;
    if (each.proposal) return decided(each, each.proposal);
    const lower = pairs.get(each);
    const isKept = lower && !each.passages && hasExtent(each, lower);
    const stated = isKept ? undefined : outcomeIn(segmented, passagesOf(each))?.outcome;
    const isAlike = lower?.role === 'decision' && (isKept || spanDice(each, lower) >= sameOutcome);
    return decided(each, { reading: stated ?? (isAlike ? expectedOutcome(lower) : 'unknown') });
  });
}
