// Chooses the votes. The network and the rules say where they are; their counts come from the parsers.
import type { AttendeeAnnotation, VoteAnnotation } from '../../annotations/annotation.ts';
import { indexAfter, spansIn } from '../../annotations/spans.ts';
import { bestValue } from '../../sources/tagger/decode/candidates.ts';
import { accepted, type Outlined, sameVerdict, sourced, unquoted } from '../../sources/tagger/decode/choice.ts';
import { attributes } from '../../sources/tagger/labels.ts';
import { type Constraint, constrained, type Reading, type Resolved } from '../constraints.ts';
import {
  figuresFitTheBody,
  networkAssignsCounts,
  partiesAreNoHeads,
  resultAgreesWithCounts,
  tallyAddsUp,
} from './counts.ts';
import { isCounted, oneVotePerMotion, oneVotePerTally, voteWasHeld } from './extent.ts';

export interface VoteContext extends Outlined {
  readonly attendees: readonly AttendeeAnnotation[];
}

export type VoteReading = Reading<VoteAnnotation>;

const constraints: Record<string, Constraint<VoteAnnotation, VoteContext>> = {
  oneVotePerMotion,
  oneVotePerTally,
  voteWasHeld,
  moversPrecedeVote,
  rulesStateResult,
  networkAssignsCounts,
  partiesAreNoHeads,
  tallyAddsUp,
  figuresFitTheBody,
  resultAgreesWithCounts,
};

export function resolveVotes(context: VoteContext): Resolved<VoteAnnotation> {
  const proposed = unquoted(context, 'vote', ({ vote }) => vote !== undefined && isCounted(vote)).map(
    (candidate): VoteReading => {
      const { value = 'unstated' } = bestValue(attributes.result.values, candidate.values.result);
      const result = value === 'unstated' ? null : value;
      return { ...sourced(candidate, sameVerdict(candidate)?.entry), candidate, role: 'vote', result };
    },
  );
  return constrained(proposed, constraints, context);
}

/** "Moved by Ek, seconded by Holm. … Carried.": the last of each since the previous vote, unless the rules have read one. */
function moversPrecedeVote(votes: readonly VoteReading[], context: VoteContext): VoteReading[] {
  const { headings } = context;
  const named = (['mover', 'seconder'] as const).map((part) => ({ part, spans: accepted(context, part) }));
  return votes.map((vote, i) => {
    const heading = headings[indexAfter(headings, vote.start) - 1];
    const next = Math.min(votes[i + 1]?.start ?? Infinity, headings[indexAfter(headings, vote.end)]?.from ?? Infinity);
    const since = { start: Math.max(votes[i - 1]?.end ?? 0, heading?.from ?? 0), end: vote.end };
    const ruled = vote.candidate?.agreement ? vote.candidate.verdict?.vote?.parts : undefined;
    const parts = named.flatMap(({ part, spans }) => {
      const span = spansIn(spans, since).at(-1);
      return span && span.end <= next && !ruled?.[part] ? [[part, { start: span.start, end: span.end }] as const] : [];
    });
    return parts.length > 0 ? { ...vote, parts: Object.fromEntries(parts) } : vote;
  });
}

/** "The motion was lost.", "Postponed by 7 votes to 2.": the rules have followed a defeat or a counted vote to its result. */
function rulesStateResult(votes: readonly VoteReading[]): VoteReading[] {
  return votes.map((vote) => {
    const verdict = vote.candidate?.verdict;
    const results =
      verdict?.vote && isCounted(verdict.vote) ? (['pass', 'fail', 'tied'] as const) : (['fail', 'tied'] as const);
    const result = results.find((each) => each === verdict?.result);
    return result && result !== vote.result ? { ...vote, result } : vote;
  });
}
