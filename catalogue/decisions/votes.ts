// Finds the votes on each decision, and says which are divided.
import { decidingVote } from '#schemas/decision-summary.ts';
import type { ReadRows, Within } from './extent.ts';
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
  /** For a vote on several items: the outcome of its own motion. */
  readonly settles: string | null;
}

const hasBallot = (option: string): string =>
  `EXISTS (SELECT 1 FROM ballots WHERE vote = v.id AND +"option" = '${option}')`;

/** Whether the vote `v` had two sides. Abstentions make no side, and a motion that everybody rejects has one. */
export const isDivided = `coalesce(v.result = 'tied' OR v.majority = 'casting-vote'
  OR v.majority = 'majority' AND coalesce(v.no > 0, coalesce(v.abstain, 0) = 0)
  OR (v.no > 0 OR ${hasBallot('no')}) AND (v.yes > 0 OR v.result = 'pass' OR ${hasBallot('yes')}), false)`;

export interface DecisionVotes {
  /** Its own, or else a consent vote that covers its item. */
  readonly votes: readonly CountedVote[];
  readonly deciding: CountedVote | null;
}

export const hadTwoSides = ({ votes, deciding }: DecisionVotes): boolean =>
  (deciding ? [deciding] : votes).some(({ divided }) => divided === 1);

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
      iif(applies_to = '[]', NULL, (SELECT outcome FROM decisions d WHERE d.item = v.item AND instr(d.votes, json_quote(v.id)))) AS settles,
      ${isDivided} AS divided FROM votes v WHERE ${within('item', 'items')}`,
  );
  const byId = new Map(all.map((vote) => [vote.id, vote]));
  const limited = Map.groupBy(read<LimitedBallot>(limitedSql), ({ vote }) => vote);
  const votedItems = new Set(all.map(({ item }) => item));
  const covered = all.flatMap((vote) => idsIn(vote.applies_to).map((item) => ({ item, vote })));
  const consentVotes = Map.groupBy(covered, ({ item }) => item);
  return ({ item, outcome, votes: ids }) => {
    const own = idsIn(ids).flatMap((id) => byId.get(id) ?? []);
    // An entry that was voted on by itself, or postponed while the others passed, was taken off the list.
    const onList = (own.length > 0 || votedItems.has(item) ? [] : (consentVotes.get(item) ?? []))
      .filter(({ vote }) => settledByConsent.has(outcome) || vote.settles === outcome)
      .map(({ vote }) => onEntry(vote, item, limited.get(vote.id)));
    const votes = [...own, ...onList];
    const candidates = votes.map((vote) => ({ vote, result: vote.result, counts: vote }));
    return { votes, deciding: decidingVote(outcome, candidates)?.vote ?? null };
  };
}

/** A ballot that was cast on only some entries of a consent list. */
interface LimitedBallot {
  readonly vote: string;
  readonly side: 'no' | 'abstain';
  readonly applies_to: string;
  /** The voter is also listed among those in favour. */
  readonly supports: 0 | 1;
}

const limitedSql = (
  within: Within,
): string => `SELECT vote, "option" AS side, applies_to, EXISTS (SELECT 1 FROM ballots o
  WHERE o.vote = b.vote AND +o."option" = 'yes' AND +o.person = b.person) AS supports
  FROM ballots b WHERE ${within('vote', 'votes')} AND applies_to NOT NULL AND +"option" IN ('no', 'abstain')`;

/** The vote on a list as it went for one entry. Those who object to other entries only are for this one. */
function onEntry(vote: CountedVote, item: string, limited: readonly LimitedBallot[] = []): CountedVote {
  if (limited.length === 0) return vote;
  const counts = { yes: vote.yes, no: vote.no, abstain: vote.abstain };
  for (const { side, applies_to, supports } of limited) {
    // "Carried 7-0, with Ek voting no on item B" counts Ek in favour, and "6-1" against.
    const isCounted = (vote[side] ?? 0) >= limited.filter((other) => other.side === side).length;
    const applies = idsIn(applies_to).includes(item);
    counts[side] = (counts[side] ?? 0) + Number(applies) - Number(isCounted);
    if (counts.yes !== null) counts.yes += Number(isCounted && !supports) - Number(applies);
  }
  const isOpposed = (counts.no ?? 0) > 0;
  const majority = isOpposed === (vote.majority === 'unanimous') ? null : vote.majority;
  return { ...vote, ...counts, majority, divided: isOpposed ? 1 : 0 };
}

const settledByConsent: ReadonlySet<string> = new Set(['adopted', 'adopted-amended', 'noted', 'elected']);

export const idsIn = (json: string): string[] => (json === '[]' ? [] : JSON.parse(json));
