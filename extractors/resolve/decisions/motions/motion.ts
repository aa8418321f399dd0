// Defines a motion, and says what became of it.

import type { Movers, VoteAnnotation } from '#extractors/annotations/annotation.ts';
import type { Fate, Result } from '#extractors/annotations/proposal.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Rank } from '#extractors/parse/decisions/main-motions.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Decision } from '../context.ts';
import type { Settlement } from './settlements.ts';

export interface Motion {
  rank: Rank;
  /** The motion that it amends, holds up or undoes. */
  parent?: Motion | undefined;
  /** The main motion that was still open when this one was put. It is open again if this one falls. */
  interrupted?: Motion | undefined;
  /** The text that puts it. Absent if the minutes only give its result. */
  words?: Span | undefined;
  /** The sentence that proposed it, if it was never put in due form. */
  suggestion?: Span | undefined;
  /** The motion that it words again, as the field for the result in a form does. */
  restates?: Motion | undefined;
  /** It was put as a substitute, and has taken the place of the main motion. */
  isSubstitute?: boolean;
  /** How it was put: by a mover, as a suggestion, or not at all, as in "The budget was approved." */
  form: 'moved' | 'suggested' | 'stated';
  readonly isSeconded?: boolean;
  movers?: Movers | undefined;
  /** Its result says that it was carried as amended. */
  isAmended?: boolean;
  /** The vote and the sentence that settle it, in printed order. */
  settlements: Settlement[];
  /** Those of an earlier vote, which was taken again. */
  earlierSettlements: Settlement[];
  /** It was put again in other words, after an amendment or a reconsideration, or a substitute was carried. */
  isReplaced: boolean;
  /** The decisions that word it or its result. */
  decisions: Decision[];
}

/** The motions of an item, up to the point that has been read. */
export interface ItemState {
  readonly all: Motion[];
  /** The last one takes the next result. */
  open: Motion[];
  /** The one that was settled last, until another is put. */
  settled?: Motion | undefined;
  /** The sentences that have suggested a main motion. */
  readonly suggested: Span[];
  readonly segmented: Segmented;
}

export const voteOf = ({ settlements }: Motion): VoteAnnotation | undefined =>
  settlements.findLast(({ vote }) => vote)?.vote;
export const resultOf = ({ settlements }: Motion): Result | undefined =>
  settlements.findLast(({ result }) => result)?.result;

export function fateOf({ settlements }: Pick<Motion, 'settlements'>): Fate | undefined {
  const worded = settlements.findLast(({ result }) => result)?.result?.fate;
  const voted = settlements.findLast(({ vote }) => vote?.result)?.vote?.result;
  return worded ?? (voted === 'pass' ? 'carried' : voted === 'fail' ? 'lost' : undefined);
}

export const isSettled = ({ settlements }: Motion): boolean =>
  settlements.some(({ namesOnlyMovers }) => !namesOnlyMovers);

/** A main motion is still to be settled after it. */
export const leavesMainOpen = (motion: Motion): boolean => motion.rank === 'amendment' || fateOf(motion) === 'lost';
