// Sorts the entries of To check into kinds, and says which of them are only optional suggestions.
import { lossAndPrivacyCodes } from '#schemas/codes.ts';
import type { Fact } from './facts.ts';

/** Such as `VOTE_UNEXPLAINED`, `suggested decision` or `decision withoutVote`. */
export function entryKind({ kind, issue, dispute, suggestion, finding, weight, isMissing }: Fact): string {
  if (dispute) return 'dispute';
  if (issue) return issue.code;
  if (suggestion) return `suggested ${kind}${weight === 'strong' ? ' with a second sign' : ''}`;
  if (isMissing) return `missing ${kind}`;
  return kind === 'mask' ? kind : `${kind} ${finding && finding !== 'none' ? finding : 'uncertain'}`;
}

const listedKinds: ReadonlySet<string> = new Set([
  'mask',
  ...lossAndPrivacyCodes,
  // At least half are errors: see docs/accuracy.md#grades-and-the-list-to-check.
  'NO_DATE',
  'NOT_MINUTES',
  'ITEM_NUMBER_GAP',
  'OUTCOME_UNKNOWN',
  'OUTCOME_CONTRADICTS_VOTE',
  'VOTE_TALLY_MISMATCH',
  'VOTER_TWICE',
  'decision fragment',
  'location uncertain',
  'suggested vote',
  // These are no guesses: one of two readings is wrong, or something has failed.
  'dispute',
  'METADATA_MISMATCH',
  'EVIDENCE_MISMATCH',
  'MODEL_FAILED',
  'MODEL_REJECTED',
  'MODEL_STALE',
]);

export const isOptional = (fact: Fact): boolean => !listedKinds.has(entryKind(fact));
