// Ranks doubts by what an error would cost, and makes one doubt of the attachments of a list.
import type { IssueCode } from '../../../../schemas/codes.ts';
import { type Fact, type FactKind, needsCheck } from './facts.ts';

/** Private text gets out or text is lost; the meeting or an item is misfiled; a decision is wrong; and so on. */
const ranks = ['document', 'meeting', 'items', 'decisions', 'attendance', 'details', 'attachments'] as const;
export type Rank = (typeof ranks)[number];

const members: Readonly<Record<Exclude<Rank, 'document'>, readonly (FactKind | IssueCode)[]>> = {
  meeting: ['date', 'body', 'organization', 'NO_DATE', 'DATE_AMBIGUOUS', 'METADATA_MISMATCH'],
  items: ['heading', 'NO_ITEMS', 'ITEM_NUMBER_GAP', 'ITEM_NUMBER_REPEATED', 'CONTENTS_MISMATCH'],
  decisions: [
    ...([
      'decision',
      'DECISION_MISSING',
      'DECISION_UNEXPLAINED',
      'OUTCOME_UNKNOWN',
      'OUTCOME_CONTRADICTS_VOTE',
    ] as const),
    ...(['vote', 'VOTE_UNEXPLAINED', 'VOTE_TALLY_MISMATCH', 'VOTER_NOT_PRESENT', 'VOTER_TWICE'] as const),
  ],
  attendance: ['attendee', 'change', 'NO_ATTENDANCE', 'ATTENDANCE_CONTRADICTION', 'NAME_UNRESOLVED'],
  details: [
    ...(['startTime', 'endTime', 'location', 'number', 'title', 'previousMeeting', 'nextMeeting'] as const),
    ...(['history', 'referral', 'action', 'TEXT_UNASSIGNED', 'MODEL_FAILED', 'MODEL_REJECTED', 'MODEL_STALE'] as const),
  ],
  attachments: ['attachment', 'ATTACHMENT_MISSING', 'ATTACHMENTS_EMBEDDED'],
};

/** Masks, and all issues that are not listed, come first. */
export function rankOf({ kind, issue }: Fact): Rank {
  return ranks.find((rank) => rank !== 'document' && members[rank].includes(issue?.code ?? kind)) ?? 'document';
}

/** Within a rank, the order stays as printed. */
export function ranked(facts: readonly Fact[]): Fact[] {
  const byRank = Map.groupBy(facts, rankOf);
  return ranks.flatMap((rank) => byRank.get(rank) ?? []);
}

/** The facts of a doubt, by each of them. The doubts are in ranked order. */
export type Doubts = ReadonlyMap<Fact | undefined, readonly Fact[]>;

/** Suggested attachments are a doubt apart, because accepting the others must not add them. */
export function doubtsOf(facts: readonly Fact[]): Doubts {
  const lists = Map.groupBy(ranked(facts.filter(needsCheck)), (fact) =>
    fact.kind === 'attachment' && !fact.dispute ? `${fact.item?.id} ${fact.suggestion !== undefined}` : fact,
  );
  return new Map([...lists.values()].flatMap((list) => list.map((fact) => [fact, list])));
}

export const doubtCount = (doubts: Doubts): number => new Set(doubts.values()).size;

/** The doubts that rank after a fact, or before it, nearest first. */
export function doubtsFrom(
  facts: readonly Fact[],
  doubts: Doubts,
  from: Fact | undefined,
  direction: 1 | -1,
): (readonly Fact[])[] {
  const order = direction > 0 ? ranked(facts) : ranked(facts).reverse();
  const further = order.slice(from ? order.indexOf(from) + 1 : 0).map((fact) => doubts.get(fact));
  return [...new Set(further)].filter((list) => list !== undefined);
}
