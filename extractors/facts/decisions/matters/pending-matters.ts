// The matters found so far → the one that a further statement belongs to.
//
//   Ek moved to adopt the plan.  /  (talk)  /  Carried.     the motion still open
import type { VoteFacts } from '../../votes/vote-facts.ts';
import { decisionThresholds as t } from '../thresholds.ts';
import type { Matter } from './matters.ts';

/** The last motion with no result yet. */
export function pendingMotion(matters: readonly Matter[]): Matter | undefined {
  return matters.findLast((matter) => matter.open);
}

/** The last matter, if it stands close enough. */
export function recent(matters: readonly Matter[], at: number, within: number = t.reach): Matter | undefined {
  const last = matters.at(-1);
  return last && at - last.at <= within ? last : undefined;
}

/** A motion whose tally is printed a few lines below its result. */
export function motionAbove(matters: readonly Matter[], at: number): Matter | undefined {
  const last = recent(matters, at, t.tallyReach);
  return last?.kind === 'motion' ? last : undefined;
}

/** "Moved by: Ek", "Be it resolved that …", and below it "Carried": what was moved or voted on, its result still to come. */
export function awaitsResult({ kind, vote }: Matter): boolean {
  if (vote.result !== null) return false;
  return kind === 'resolution' || (kind === 'motion' && told(vote));
}

/** Does a sentence tell how the votes fell, if not what came of them? */
export function told({ ballots, counts, majority }: VoteFacts): boolean {
  return ballots.length > 0 || counts.yes !== null || counts.no !== null || majority !== null;
}

/** A motion that was carried, or a vote told just before, is the vote on the resolution printed behind it. */
export function precedes(before: Matter, at: number): boolean {
  if (before.kind === 'motion') return before.open || before.vote.result === 'pass';
  return before.kind === 'formal' && before.vote.held && at - before.at <= t.resolutionReach;
}

/**
 * "Motion to approve the budget." or "The budget was approved." above "Moved by Ek, seconded by Holm.": the words of a
 * motion, or of what became of it, still without its movers.
 */
export function isUnmoved({ kind, open: isOpen, vote }: Matter): boolean {
  const decided = kind === 'formal' || kind === 'bare' || kind === 'resolution';
  return (decided || (kind === 'motion' && isOpen)) && vote.mover === null && vote.seconder === null;
}
