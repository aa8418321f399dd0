// Lets an outcome follow the correction or deletion of the vote on which it rested.

import { type Annotation, type DecisionAnnotation, passagesOf } from '#extractors/annotations/annotation.ts';
import { decided } from '#extractors/annotations/outcome-table.ts';
import type { Proposal } from '#extractors/annotations/proposal.ts';
import { factSpan, sharedLength, united } from '#extractors/annotations/spans.ts';
import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { isMotion, reportedOutcome } from '#extractors/resolve/decisions/context.ts';
import { outside } from '#extractors/text/span.ts';
import type { Decision, Vote } from '#schemas/record.ts';

interface Change {
  readonly before: readonly Vote[];
  readonly after: readonly Vote[];
}

export function withCorrectedVotes(before: Draft, after: Draft): Annotated {
  const earlier = votedIn(before);
  const changed = new Map<Annotation, Annotation>();
  for (const { decision, votes } of votedIn(after)) {
    const annotation = after.origins.get(decision.id);
    const old = earlier.find((each) => sharedLength(each.decision.evidence, decision.evidence) > 0);
    if (annotation?.role !== 'decision' || !old || resultsOf(old.votes).join() === resultsOf(votes).join()) continue;
    // Another decision, or a reviewer's new heading, may have taken over a vote that is itself unchanged.
    const isCorrected = ({ id }: Vote): boolean => after.origins.get(id)?.source === 'correction';
    const isDeleted = (vote: Vote): boolean =>
      after.items.every((item) => item.votes.every(({ evidence }) => sharedLength(evidence, vote.evidence) === 0));
    if (votes.some(isCorrected) || old.votes.some(isDeleted))
      changed.set(annotation, following(annotation, { before: old.votes, after: votes }, after));
  }
  if (changed.size === 0) return after.input;
  return { ...after.input, annotations: after.input.annotations.map((each) => changed.get(each) ?? each) };
}

function votedIn({ items }: Draft): { decision: Decision; votes: Vote[] }[] {
  return items.flatMap(({ decisions, votes }) =>
    decisions.map((decision) => ({ decision, votes: votes.filter(({ id }) => decision.votes.includes(id)) })),
  );
}

const resultsOf = (votes: readonly Vote[]): Vote['result'][] => votes.map(({ result }) => result);

/** An outcome that a reviewer has typed or confirmed stays, and a consent entry follows its motion instead. */
function following(annotation: DecisionAnnotation, change: Change, draft: Draft): DecisionAnnotation {
  const { values, amends, motion } = annotation;
  if (values?.outcome || motion) return annotation;
  if (amends?.role === 'decision') return { ...annotation, amends: following(amends, change, draft) };
  const next = decided({ ...annotation, outcomeWords: undefined }, proposalAfter(annotation, change, draft));
  return next.outcome === annotation.outcome ? annotation : next;
}

/** The words of a corrected vote no longer count, and neither does a reading that only a lost vote supported. */
function proposalAfter(decision: DecisionAnnotation, { before, after }: Change, { segmented }: Draft): Proposal {
  const proposal = decision.proposal ?? { reading: decision.outcome ?? 'unknown' };
  const own = passagesOf(decision).flatMap((each) => outside(each, united(after.map(factSpan)), segmented.layout.text));
  const [stated, isReported] = [outcomeIn(segmented, own), own.some((each) => reportedOutcome(each, segmented))];
  const wasLost = resultsOf(before).includes('fail');
  const { result } = proposal;
  const words = result?.words ? [result.words] : [];
  const isInVote = sharedLength([...before, ...after].map(factSpan), words) > 0 && sharedLength(own, words) === 0;
  const needsVote =
    wasLost ||
    resultsOf(after).includes('tied') ||
    decision.constraints?.includes('voteImpliesDecision') ||
    own.some((each) => isMotion(each, segmented));
  return {
    ...proposal,
    reading: wasLost && proposal.reading === 'rejected' ? (stated?.outcome ?? 'unknown') : proposal.reading,
    wording: resultsOf(after).includes('fail') ? undefined : proposal.wording,
    isPlain: stated === null,
    isOpen: needsVote && !isReported,
    votes: resultsOf(after),
    result: isInVote || (result?.fate === 'carried' && words.length === 0) ? undefined : result,
  };
}
