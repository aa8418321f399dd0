// Finds the votes on each decision, and says which are divided.
import { decidingVote } from '../../schemas/decision-summary.ts';
import type { ReadRows } from './extent.ts';
import type { ListedVote } from './schema.ts';

export interface CountedVote extends Pick<ListedVote, 'yes' | 'no' | 'abstain' | 'absent' | 'result'> {
  readonly id: string;
  readonly item: string;
  readonly majority: string | null;
  readonly reconciliation: string;
  readonly mover: string | null;
  readonly mover_person: string | null;
  readonly applies_to: string;
  readonly divided: 0 | 1;
}

const hasBallot = (option: string): string =>
  `EXISTS (SELECT 1 FROM ballots WHERE vote = v.id AND +"option" = '${option}')`;

/** Whether the vote `v` had two sides. Abstentions make no side, and a motion that everybody rejects has one. */
export const isDivided = `coalesce(v.result = 'tied' OR v.majority IN ('majority', 'casting-vote')
  OR (v.no > 0 OR ${hasBallot('no')}) AND (v.yes > 0 OR v.result = 'pass' OR ${hasBallot('yes')}), false)`;

export interface DecisionVotes {
  /** Its own, or else a consent vote that covers its item. */
  readonly votes: readonly CountedVote[];
  readonly deciding: CountedVote | null;
}

interface Voted {
  readonly item: string;
  readonly outcome: string;
  /** JSON. */
  readonly votes: string;
}

export function voteFinder(read: ReadRows): (decision: Voted) => DecisionVotes {
  const all = read<CountedVote>(
    (
      within,
    ) => `SELECT id, item, yes, no, abstain, absent, result, majority, reconciliation, mover, mover_person, applies_to,
      ${isDivided} AS divided FROM votes v WHERE ${within('item', 'items')}`,
  );
  const byId = new Map(all.map((vote) => [vote.id, vote]));
  const votedItems = new Set(all.map(({ item }) => item));
  const covered = all.flatMap((vote) => idsIn(vote.applies_to).map((item) => ({ item, vote })));
  const consentVotes = Map.groupBy(covered, ({ item }) => item);
  return ({ item, outcome, votes: ids }) => {
    const own = idsIn(ids).flatMap((id) => byId.get(id) ?? []);
    // An entry that was postponed, or voted on by itself, was taken off the list.
    const isOnList = own.length === 0 && !votedItems.has(item) && settledByConsent.has(outcome);
    const votes = isOnList ? (consentVotes.get(item) ?? []).map(({ vote }) => vote) : own;
    const candidates = votes.map((vote) => ({ vote, result: vote.result, counts: vote }));
    return { votes, deciding: decidingVote(outcome, candidates)?.vote ?? null };
  };
}

const settledByConsent: ReadonlySet<string> = new Set(['adopted', 'adopted-amended', 'noted', 'elected']);

export const idsIn = (json: string): string[] => (json === '[]' ? [] : JSON.parse(json));
