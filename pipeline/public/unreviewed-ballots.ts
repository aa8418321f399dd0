// Keeps the ballots of a vote that contradicts itself, and what follows from them, out of the public view.
import { overlaps } from '#extractors/text/span.ts';
import { cappedExtraction, contradictoryVotes } from '#schemas/contradictory-votes.ts';
import type { Decision, MinutesRecord, Vote } from '#schemas/record.ts';

export function withoutUnreviewedBallots(record: MinutesRecord): MinutesRecord {
  const hidden = contradictoryVotes(record);
  if (hidden.length === 0) return record;
  const items = record.items.map((item) => ({
    ...item,
    decisions: item.decisions.map((decision) => withoutDissentFrom(hidden, decision)),
    votes: item.votes.map((vote) => (hidden.includes(vote) ? withoutBallots(vote) : vote)),
  }));
  const paths = record.items.flatMap(({ votes }, i) =>
    votes.flatMap((vote, k) => (hidden.includes(vote) ? `/items/${i}/votes/${k}/ballots` : [])),
  );
  const issues = record.issues.filter(({ path }) => !paths.some((start) => path.startsWith(start)));
  return { ...record, extraction: cappedExtraction(record), items, issues };
}

/** A count that equals the number of its ballots may have been derived from them. */
function withoutBallots(vote: Vote): Vote {
  if (vote.ballots.length === 0) return vote;
  const counts = { ...vote.counts };
  for (const key of ['yes', 'no', 'abstain', 'absent'] as const) {
    const { length } = vote.ballots.filter(({ option }) => (option === 'blank' ? 'abstain' : option) === key);
    if (length > 0 && counts[key] === length) counts[key] = null;
  }
  const isDerived = !vote.resultVerbatim && (counts.yes !== vote.counts.yes || counts.no !== vote.counts.no);
  const result = isDerived ? null : vote.result;
  const notes = 'the ballots are withheld until the vote is reviewed';
  return { ...vote, counts, result, ballots: [], reconciliation: { status: 'mismatch', notes } };
}

/** Dissent that was entered by a reviewer, or is recorded in a sentence of its own, stays. */
export function withoutDissentFrom(votes: readonly Vote[], decision: Decision): Decision {
  if (decision.typed?.includes('dissent')) return decision;
  const names = votes.flatMap(({ ballots }) => ballots.flatMap(({ evidence }) => evidence));
  const dissent = decision.dissent.filter(({ evidence }) =>
    evidence?.length
      ? !evidence.some((span) => names.some((name) => overlaps(span, name)))
      : !votes.some(({ id }) => decision.votes.includes(id)),
  );
  return { ...decision, dissent };
}
