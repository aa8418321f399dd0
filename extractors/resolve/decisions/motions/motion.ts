// Defines a motion, and says what became of it.

import type { VoteAnnotation } from '../../../annotations/annotation.ts';
import type { Fate, Result } from '../../../annotations/matter.ts';
import type { Rank } from '../../../parse/decisions/main-motions.ts';
import type { Span } from '../../../text/span.ts';
import type { Decision } from '../context.ts';
import type { Report } from './reports.ts';

export interface Motion {
  readonly rank: Rank;
  /** The motion that it amends, holds up or undoes. */
  parent?: Motion | undefined;
  /** The main motion that was still open when this one was put. It is open again if this one falls. */
  rival?: Motion | undefined;
  /** The text that puts it. Absent if the minutes only give its result. */
  words?: Span | undefined;
  /** The text that names its matter, if its own words only refer to that. */
  matter?: Span | undefined;
  /** How it was put: by a mover, as a suggestion, or not at all, as in "The budget was approved." */
  form: 'moved' | 'suggested' | 'stated';
  readonly isSeconded?: boolean;
  /** The vote and the sentence that settle it, in printed order. */
  reports: Report[];
  /** Those of an earlier vote, which was taken again. */
  replaced: Report[];
  /** It was put again in other words, after an amendment or a reconsideration. */
  isReplaced: boolean;
  /** The decisions that word it or its result. */
  decisions: Decision[];
}

export const voteOf = ({ reports }: Motion): VoteAnnotation | undefined => reports.findLast(({ vote }) => vote)?.vote;
export const resultOf = ({ reports }: Motion): Result | undefined => reports.findLast(({ result }) => result)?.result;

export function fateOf({ reports }: Pick<Motion, 'reports'>): Fate | undefined {
  const worded = reports.findLast(({ result }) => result)?.result?.fate;
  const voted = reports.findLast(({ vote }) => vote?.result)?.vote?.result;
  return worded ?? (voted === 'pass' ? 'carried' : voted === 'fail' ? 'lost' : undefined);
}

export const isSettled = ({ reports }: Motion): boolean => reports.some(({ isOnlyMovers }) => !isOnlyMovers);

/** A main motion is still to be settled after it. */
export const leavesMain = (motion: Motion): boolean => motion.rank === 'amendment' || fateOf(motion) === 'lost';
