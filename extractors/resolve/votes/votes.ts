// Chooses the votes. The network and the rules say where they are; their counts come from the parsers.

import type { VoteAnnotation } from '#extractors/annotations/annotation.ts';
import { hull, indexAfter, overlap, spansIn } from '#extractors/annotations/spans.ts';
import { pairBeforeMotion, slashedPairs } from '#extractors/parse/votes/mover-pairs.ts';
import { untalliedMovers } from '#extractors/parse/votes/untallied.ts';
import { bestValue } from '#extractors/tagger/decode/candidates.ts';
import { accepted, sameVerdict, sourced } from '#extractors/tagger/decode/choice.ts';
import { attributes } from '#extractors/tagger/labels.ts';
import type { RuleFinding } from '#extractors/tagger/verdicts.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Constraints, constrained, type Resolved } from '../constraints.ts';
import { type DecisionContext, isAboutAnother, itemAround } from '../decisions/context.ts';
import { countedNamesAreComplete, namesFitCounts, resultAgreesWithCounts } from './agreement.ts';
import { isCounted, scopeOf, type Vote, type VoteContext } from './context.ts';
import {
  brokenNameIsOneVoter,
  networkAssignsCounts,
  partiesAreNoHeads,
  resultHasGrounds,
  tallyAddsUp,
  wordsStateResult,
} from './counts.ts';
import {
  defeatFollowsItsTally,
  earlierMeetingIsNotThis,
  oneVotePerMotion,
  oneVotePerTally,
  parsedConfidence,
  rowIsPartOfTally,
  voteEndsBeforeLabel,
  voteEndsWithItem,
  voteWasHeld,
} from './extent.ts';
import { voteEndsAtNextMotion } from './motions.ts';
import { namedVotersAreBallots, wordIsNoVoter } from './named-voters.ts';
import { countsFitBody } from './possible-counts.ts';
import {
  castingVoteBreaksTie,
  defeatHasVerdict,
  keyIsNoVote,
  opponentsAreNoDefeat,
  opponentsFitVote,
  oppositionIsNoPass,
  restIsOtherSide,
} from './sides.ts';

type VoteConstraints = Constraints<VoteAnnotation, VoteContext>;

export const voteConstraints: VoteConstraints = {
  oneVotePerMotion,
  oneVotePerTally,
  voteEndsAtNextMotion,
  defeatFollowsItsTally,
  rowIsPartOfTally,
  voteEndsBeforeLabel,
  voteEndsWithItem,
  earlierMeetingIsNotThis,
  keyIsNoVote,
  moversPrecedeVote,
  voteWasHeld,
  namedVotersAreBallots,
  ...onEach({ wordIsNoVoter, brokenNameIsOneVoter, networkAssignsCounts, partiesAreNoHeads, tallyAddsUp }),
  ...onEach({ wordsStateResult, resultHasGrounds, defeatHasVerdict, castingVoteBreaksTie, opponentsFitVote }),
  ...onEach({ oppositionIsNoPass, restIsOtherSide }),
  ...onEach({ countedNamesAreComplete, namesFitCounts, resultAgreesWithCounts }),
  ...onEach({ opponentsAreNoDefeat, countsFitBody }),
};

function onEach(
  checks: Record<string, (vote: Vote, context: VoteContext, all: readonly Vote[]) => Vote>,
): VoteConstraints {
  return Object.fromEntries(
    Object.entries(checks).map(([name, check]) => [
      name,
      (all, context) => all.map((vote) => check(vote, context, all)),
    ]),
  );
}

/** The rules have read counts, or a motion with its mover and either its defeat or a seconder and result. */
function isCertain({ vote, result }: RuleFinding): boolean {
  return (
    vote !== undefined &&
    (isCounted(vote) || Boolean(vote.parts?.mover && (vote.parts.seconder ? result !== 'unstated' : result === 'fail')))
  );
}

export function resolveVotes(context: VoteContext): Resolved<VoteAnnotation> {
  const proposed = accepted(context, 'vote', isCertain).map((candidate): Vote => {
    const { value = 'unstated' } = bestValue(attributes.result.values, candidate.values.result);
    const result = value === 'unstated' ? null : value;
    const { verdict } = candidate;
    // The rules may have joined it to a lost amendment before it.
    if (result === 'pass' && verdict?.result === 'fail' && isAboutAnother(verdict, candidate, context))
      return { ...sourced(candidate), passages: [hull([candidate])], role: 'vote', result };
    return { ...sourced(candidate, sameVerdict(candidate)?.entry), candidate, role: 'vote', result };
  });
  return constrained(proposed, voteConstraints, context);
}

/** "Moved by Ek, seconded by Holm. … Carried.": the last of each since the previous vote, unless the rules have read one. */
function moversPrecedeVote(votes: readonly Vote[], context: VoteContext): Vote[] {
  const { headings } = context;
  const named = (['mover', 'seconder'] as const).map((part) => ({ part, spans: accepted(context, part) }));
  const pairs = slashedPairs(scopeOf(context));
  return votes.map((vote, i) => {
    const heading = headings[indexAfter(headings, vote.start) - 1];
    const next = Math.min(votes[i + 1]?.start ?? Infinity, headings[indexAfter(headings, vote.end)]?.from ?? Infinity);
    const since = { start: Math.max(votes[i - 1]?.end ?? 0, heading?.from ?? 0), end: vote.end };
    const ruled = vote.candidate?.agreement ? vote.candidate.verdict?.vote?.parts : undefined;
    // A pair stands in the vote's paragraph or the one above, and gives way to a mover who is named elsewhere.
    const slashed = spansIn(pairs, since).findLast(
      (pair) =>
        context.rules.segmented.layout.text.slice(pair.end, vote.start).split('\n').length <= 2 &&
        [ruled?.mover, spansIn(named[0]?.spans ?? [], { ...since, start: pair.end }).at(-1)].every(
          (name) => !name || overlap(name, pair) > 0,
        ),
    );
    const { mover, seconder } = pairBeforeMotion(since, scopeOf(context)) ?? slashed ?? {};
    if (mover && seconder) return { ...vote, parts: { mover, seconder } };
    const parts = named.flatMap(({ part, spans }) => {
      const span = spansIn(spans, since).at(-1);
      if (span && ruled?.mover && overlap(span, ruled.mover) > 0) return [];
      return span && span.end <= next && !ruled?.[part] ? [[part, { start: span.start, end: span.end }] as const] : [];
    });
    return parts.length > 0 ? { ...vote, parts: Object.fromEntries(parts) } : vote;
  });
}

/** "Prop: AQ 2nd: BF" beside a decision is a vote without a result. */
export function untalliedVotes(decisions: readonly Span[], context: DecisionContext): VoteAnnotation[] {
  const { segmented, reading } = context.rules;
  return [...Map.groupBy(decisions, (each) => itemAround(each, context).end)]
    .flatMap(([end, own]) => untalliedMovers(own, context.votes, end, { segmented, context: reading.context }))
    .map((span) => ({ ...span, source: 'tagger', confidence: parsedConfidence, role: 'vote' }));
}
