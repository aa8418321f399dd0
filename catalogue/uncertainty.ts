// Decides which outcomes and vote results are uncertain. The website withholds them, and every other view marks them.
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { Decision, MinutesRecord } from '#schemas/record.ts';

/** For votes, and for decisions without `doubtful`. A fact that a person has confirmed has confidence 1. */
export const minStatedConfidence = 0.5;

/** The record's ids of the decisions and votes that are uncertain. An unknown outcome states nothing, so it is not. */
export function uncertainFacts(record: MinutesRecord): ReadonlySet<string> {
  const disputed = new Set(undecidedDisputes(record).map(({ fact }) => fact));
  const stated = record.items.flatMap(({ decisions, votes }): Pick<Decision, 'id' | 'confidence' | 'doubtful'>[] => [
    ...decisions.filter(({ outcome }) => outcome !== 'unknown'),
    ...votes,
  ]);
  return new Set(
    stated.flatMap(({ id, confidence, doubtful = confidence < minStatedConfidence }) =>
      doubtful || disputed.has(id) ? id : [],
    ),
  );
}
