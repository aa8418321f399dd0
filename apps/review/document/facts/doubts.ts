// Ranks doubts by what an error would cost and by its chance, and makes one doubt of those that recur.
import type { IssueCode } from '#schemas/codes.ts';
import { isOptional } from './entry-kinds.ts';
import { type Fact, type FactKind, isPassage, needsCheck } from './facts.ts';
import { chances } from './risks.ts';

/** Private text gets out or text is lost; two facts cannot both be true; a search result says something false; a fact is missing; the rest. */
const ranks = [
  'document',
  'contradictions',
  'meeting',
  'decisions',
  'items',
  'attendance',
  'missing',
  'details',
  'attachments',
] as const;
export type Rank = (typeof ranks)[number];

const members: Readonly<Record<Exclude<Rank, 'document'>, readonly (FactKind | IssueCode)[]>> = {
  meeting: ['date', 'body', 'organization', 'NO_DATE', 'DATE_AMBIGUOUS', 'METADATA_MISMATCH'],
  items: ['heading', 'NO_ITEMS', 'ITEM_NUMBER_GAP', 'ITEM_NUMBER_REPEATED', 'CONTENTS_MISMATCH'],
  decisions: ['decision', 'vote'],
  contradictions: [
    'OUTCOME_CONTRADICTS_VOTE',
    'VOTE_TALLY_MISMATCH',
    'VOTER_NOT_PRESENT',
    'VOTER_TWICE',
    'ATTENDANCE_CONTRADICTION',
  ],
  attendance: ['attendee', 'change', 'NAME_UNRESOLVED'],
  missing: ['DECISION_MISSING', 'DECISION_UNEXPLAINED', 'OUTCOME_UNKNOWN', 'VOTE_UNEXPLAINED', 'NO_ATTENDANCE'],
  details: [
    ...(['startTime', 'endTime', 'location', 'number', 'title', 'previousMeeting', 'nextMeeting'] as const),
    ...(['history', 'referral', 'action', 'TEXT_UNASSIGNED', 'MODEL_FAILED', 'MODEL_REJECTED', 'MODEL_STALE'] as const),
  ],
  attachments: ['attachment', 'ATTACHMENT_MISSING', 'ATTACHMENTS_EMBEDDED'],
};

/** Masks, and all issues that are not listed, come first. */
export function rankOf({ kind, issue, suggestion, dispute, group }: Fact): Rank {
  if (dispute) return 'contradictions';
  if (suggestion && group !== 'meeting' && kind !== 'attachment') return 'missing';
  return rankOfKind(issue?.code ?? kind);
}

const rankOfKind = (kind: FactKind | IssueCode): Rank =>
  ranks.find((rank) => rank !== 'document' && members[rank].includes(kind)) ?? 'document';

/** Disputes share a rank, in which a date comes before a decision, and a decision before an attendee. */
const disputeOrder = ([fact]: readonly Fact[]): number => (fact?.dispute ? ranks.indexOf(rankOfKind(fact.kind)) : 0);

/** Of the facts with low confidence, about this share is false. The others differ only in their extent. */
const falseShare = 0.35;
/** The chance that a note about something missing is right. */
const missingChance = { oneSign: 0.1, twoSigns: 0.35 };

/** The chance that the fact is false, or that what it points at is missing. */
function chanceOfError({ finding, confidence = 0, suggestion, issue, dispute, weight }: Fact): number {
  if (dispute || (issue && issue.severity !== 'info')) return 1;
  if (weight === 'strong') return missingChance.twoSigns;
  if (issue) return missingChance.oneSign;
  return (finding && chances[finding]) || falseShare * (suggestion?.probability ?? 1 - confidence);
}

/** Within a rank, the likeliest error comes first. The facts of a doubt follow its first, and warnings about privacy stay as printed. */
export function ranked(facts: readonly Fact[], doubts?: Doubts): Fact[] {
  const together = Map.groupBy(facts, (fact) => doubts?.get(fact) ?? fact);
  const chanceOf = (own: readonly Fact[]): number =>
    Math.max(...(doubts?.get(own[0]) ?? own).map((fact) => (rankOf(fact) === 'document' ? 1 : chanceOfError(fact))));
  const byRank = Map.groupBy(
    [...together.values()]
      .sort((one, other) => chanceOf(other) - chanceOf(one) || disputeOrder(one) - disputeOrder(other))
      .flat(),
    rankOf,
  );
  return ranks.flatMap((rank) => byRank.get(rank) ?? []);
}

/** The facts of a doubt, by each of them. The doubts are in ranked order. */
export type Doubts = ReadonlyMap<Fact | undefined, readonly Fact[]>;

/** The warnings about the whole document that repeat page by page. The others may concern privacy, so each stands alone. */
const pageCodes: readonly IssueCode[] = ['OCR_LOW_CONFIDENCE', 'PAGE_WITHOUT_TEXT', 'TEXT_LOST'];

/** What the facts of one doubt share: a warning, a list, or their wording and reading. Null if it stands alone. */
function recurrenceOf(fact: Fact): unknown[] | null {
  const { kind, issue, dispute, item, text, values = {} } = fact;
  if (
    issue &&
    pageCodes.includes(issue.code) &&
    !(issue.code === 'TEXT_LOST' && /^\/(?:items|meeting)\//.test(issue.path))
  )
    return [issue.code];
  if (dispute || isPassage(fact) || ['document', 'meeting'].includes(rankOf(fact))) return null;
  // Each of these has a reason of its own, unless it is about the same person.
  if (issue?.code === 'ATTENDANCE_CONTRADICTION') return [text];
  if (issue) return [issue.code, fact.names];
  if (kind === 'attachment') return [item?.id];
  if (kind === 'attendee') return [values.status];
  const words = text.toLowerCase().match(/\p{L}+/gu);
  return words && fact.group === 'items' ? [words, values.outcome, values.result, values.level] : null;
}

/** Suggestions are a doubt apart, because accepting the facts that are like them must not add them. */
export function doubtsOf(facts: readonly Fact[]): Doubts {
  const lists = Map.groupBy(ranked(facts.filter(needsCheck)), (fact) => {
    const shared = recurrenceOf(fact);
    return shared ? JSON.stringify([fact.kind, !fact.suggestion, shared]) : fact;
  });
  return new Map([...lists.values()].flatMap((list) => list.map((fact) => [fact, list])));
}

/** Those that To check lists by default. In a file that is already public, suggested masks are optional too. */
export function withoutOptional(doubts: Doubts, isAlreadyPublic = false): Doubts {
  const mayWait = (fact: Fact): boolean => isOptional(fact) || (isAlreadyPublic && fact.contact !== undefined);
  const kept = new Set([...new Set(doubts.values())].filter((list) => !list.every(mayWait)));
  return new Map([...doubts].filter(([, list]) => kept.has(list)));
}

export const doubtCount = (doubts: Doubts): number => new Set(doubts.values()).size;

/** The doubts that rank after a fact, or before it, nearest first. */
export function doubtsFrom(
  facts: readonly Fact[],
  doubts: Doubts,
  from: Fact | undefined,
  direction: 1 | -1,
): (readonly Fact[])[] {
  const order = direction > 0 ? ranked(facts, doubts) : ranked(facts, doubts).reverse();
  const further = order.slice(from ? order.indexOf(from) + 1 : 0).map((fact) => doubts.get(fact));
  return [...new Set(further)].filter((list) => list !== undefined);
}
