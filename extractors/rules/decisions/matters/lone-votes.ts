// Attaches separately reported votes to their decisions.
//
//   Votering: Enstemmig vedtatt.      Beschluss: …  /  Anwesend: 7, Ja: 5, Nein: 2

import type { Segmented } from '#extractors/outline/model.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { joinedFacts, noVote, type VoteFacts, voteFactsIn } from '#extractors/parse/votes/vote-facts.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Zones } from '../zones/zones.ts';
import { type DecisionCandidate, startOf } from './candidate.ts';
import { hasVoteDetails, type Matter } from './matters.ts';
import { roundsOf } from './rounds.ts';
import { withoutLabel } from './section-matters.ts';

/** A vote under a label of its own, beside the decision: "Votering: Enstemmig vedtatt." */
export interface LoneVote {
  readonly span: Span;
  readonly vote: VoteFacts;
  /** Votes held before that one. */
  readonly earlier: readonly VoteFacts[];
}

/** Votes without a decision: under vote labels, under otherwise empty decision labels, or in the discussion. */
export function loneVotes(
  zones: Zones,
  bare: readonly Span[],
  labelled: boolean,
  segmented: Segmented,
  context: FactContext,
): LoneVote[] {
  const alone = [...zones.voting, ...bare].flatMap((span) => {
    const [vote] = votesIn(span, segmented, context);
    const decides = !labelled && vote?.earlier.length === 0 && withoutLabel(span, segmented, context).length > 0;
    return vote && !decides ? [vote] : [];
  });
  const discussed = labelled ? zones.discussed : [];
  const counted = labelled
    ? zones.open.flatMap((span) => votesIn(span, segmented, context)).filter(({ vote }) => isCounted(vote))
    : [];
  return [...alone, ...discussed.flatMap((span) => votesIn(span, segmented, context)), ...counted];
}

/**
 * "5 voted yes and 2 no.": unlabelled text may report other bodies' decisions, so only counts indicate a vote
 * at this meeting.
 */
function isCounted({ counts }: VoteFacts): boolean {
  return counts.yes !== null && counts.no !== null;
}

/**
 * The main vote of a text, with the others. It is the last one, unless rival motions failed after one was
 * carried.
 */
function votesIn(span: Span, segmented: Segmented, context: FactContext): LoneVote[] {
  const all = statementsIn(span, segmented, context);
  const statements = all.filter(({ kind, vote }) => !nonVoteKinds.has(kind) || (kind === 'other' && isCounted(vote)));
  const rounds = roundsOf(
    all.length === 1 ? all.map((only) => ownVote(only, segmented)) : statements.map(({ vote }) => vote),
    segmented.layout.text,
  );
  const carried = rounds.findLastIndex(({ result }) => result === 'pass');
  const main = rounds.at(-1)?.result === 'fail' && carried >= 0 ? carried : rounds.length - 1;
  const vote = rounds[main] ?? noVote;
  return vote.held ? [{ span, vote, earlier: rounds.filter((_, i) => i !== main) }] : [];
}

/** "With unanimity of votes": the only text under the label of a vote, without a verb or a result. */
function ownVote({ kind, vote, unit }: Statement, { layout, folded, lexicon }: Segmented): VoteFacts {
  if (!nonVoteKinds.has(kind)) return vote;
  if (kind !== 'other' || unit.words > t.majorityWords) return noVote;
  const options = { movers: false, verdicts: 'none', tallies: [], keys: unit.keys } as const;
  const stated = voteFactsIn(layout.text, folded, unit, lexicon, options);
  return stated.majority === null ? noVote : stated;
}

const nonVoteKinds: ReadonlySet<Matter['kind']> = new Set(['other', 'soft', 'motion', 'seconding']);

/**
 * Attaches a vote to the decision with the same counts, or else to the nearest without a vote, preferring
 * labelled ones. If all have a vote, it was an earlier one on an amendment or rival motion.
 */
export function withLoneVote(candidates: readonly DecisionCandidate[], lone: LoneVote): DecisionCandidate[] {
  const { span, vote, earlier } = lone;
  const same = candidates.filter(({ matter }) => vote.ballots.length > 0 && isSameVoteWithoutNames(matter.vote, vote));
  const free = same.length ? same : candidates.filter(({ matter: { vote: own } }) => !own.held || !hasVoteDetails(own));
  if (free.length === 0) return candidates.map((candidate) => withEarlier(candidate, candidates, lone));
  const labelled = free.filter((candidate) => candidate.labelled);
  const [owner] = (labelled.length > 0 ? labelled : free).toSorted((a, b) => distance(a, span) - distance(b, span));
  return candidates.map((candidate) => {
    if (candidate !== owner) return candidate;
    const { matter } = candidate;
    return {
      ...candidate,
      matter: { ...matter, vote: joinedFacts(matter.vote, vote), earlier: [...matter.earlier, ...earlier] },
    };
  });
}

/** "Adopted by 5 votes to 3." under the label, and the voters' names in the discussion. */
function isSameVoteWithoutNames({ counts, ballots }: VoteFacts, { counts: named }: VoteFacts): boolean {
  return ballots.length === 0 && counts.yes !== null && counts.yes === named.yes && counts.no === named.no;
}

function withEarlier(
  candidate: DecisionCandidate,
  candidates: readonly DecisionCandidate[],
  { vote, earlier }: LoneVote,
): DecisionCandidate {
  const [first] = candidates.filter(({ labelled }) => labelled);
  const { counts } = vote;
  const stated = candidates.some(
    ({ matter }) => matter.vote.counts.yes === counts.yes && matter.vote.counts.no === counts.no,
  );
  // A unanimous vote cannot be the one that had votes against.
  const isSeparate = vote.majority === 'unanimous' && candidates.every(({ matter }) => matter.vote.counts.no);
  if (candidate !== first || stated || !(isCounted(vote) || isSeparate)) return candidate;
  const { matter } = candidate;
  return { ...candidate, matter: { ...matter, earlier: [...earlier, vote, ...matter.earlier] } };
}

/** Characters between a decision and a vote, whichever comes first. */
function distance(candidate: DecisionCandidate, { start, end }: Span): number {
  const last = candidate.matter.texts.at(-1)?.end ?? startOf(candidate);
  return startOf(candidate) > start ? startOf(candidate) - end : start - last;
}
