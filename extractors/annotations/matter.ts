// Defines the plain value from which the outcome of a decision follows.
import type { Outcome, Vote } from '#schemas/record.ts';
import type { Span } from '../text/span.ts';

/** What became of a motion. One that nobody seconded is `lost`. */
export type Fate = 'carried' | 'lost' | 'withdrawn' | 'postponed' | 'not-voted';

/** Words that report what became of a motion: "The motion died for lack of a second." */
export interface Result {
  readonly fate: Fate;
  readonly words?: Span | undefined;
}

/**
 * What a carried decision does to its matter. `advice`: another body decides. `none`: the item was passed over.
 * `unproven`: nothing shows what was decided.
 */
export type Effect = 'refusal' | 'advice' | 'adoption' | 'none' | 'unproven';

/** A motion with everything that is linked to it. */
export interface LinkedMatter {
  /** What its reader takes the text to mean: the network, the rules or a profile. */
  readonly proposed: Outcome;
  /** What the main verb of the motion does, if its words settle that: "to defer", "to accept one bid and reject all others". */
  readonly mainVerb?: Outcome | undefined;
  /** Nothing suggests a motion to refuse or postpone, so it is adopted if it is carried. */
  readonly isPlain?: boolean | undefined;
  /** It was put to the meeting, and no words say what became of it. */
  readonly isOpen?: boolean | undefined;
  readonly amendments?: readonly Fate[] | undefined;
  /** The results of the votes on the motion itself. */
  readonly votes?: readonly Vote['result'][] | undefined;
  readonly result?: Result | undefined;
  /** For an entry of a consent list: the outcome of the motion on that list. */
  readonly onList?: Outcome | undefined;
  /** Set last, from the assembled facts. */
  readonly effect?: Effect | undefined;
}

export const carried: ReadonlySet<string | undefined> = new Set(['adopted', 'adopted-amended', 'elected']);
export const passing: ReadonlySet<string | undefined> = new Set([...carried, 'recommended']);
export const dropped: ReadonlySet<string | undefined> = new Set(['rejected', 'withdrawn', 'postponed', 'no-decision']);

const fates: Partial<Record<Outcome, Fate>> = {
  rejected: 'lost',
  withdrawn: 'withdrawn',
  postponed: 'postponed',
  'no-decision': 'not-voted',
};

/** Takes what a sentence after a motion means by itself. Undefined unless it says that the motion was dropped. */
export function droppedBy(meaning: Outcome, words: Span | undefined): Result | undefined {
  const fate = fates[meaning];
  return fate && { fate, words };
}
