// Defines the plain value from which an outcome follows.
import type { Outcome, Vote } from '#schemas/record.ts';
import type { Span } from '../text/span.ts';

/** What became of a motion. One that nobody seconded is `lost`. */
export type Fate = 'carried' | 'lost' | 'withdrawn' | 'postponed' | 'not-voted';

/** Words that report what became of a motion: "The motion died for lack of a second." */
export interface Result {
  readonly fate: Fate;
  readonly words?: Span | undefined;
}

/** What a proposal asks the meeting to do. */
export type Ask = 'do' | 'refuse' | 'note' | 'recommend' | 'put-off' | 'refer';

/**
 * What the whole wording shows, where single words have misled the reader. `agrees`: it only seems to refuse or put off.
 * `unproven`: nothing shows what was decided. `lapses`: the item was passed over.
 */
export type Wording = 'agrees' | 'unproven' | 'lapses';

/**
 * Something that was put to the meeting, with all that answers it. It is a motion, an amendment, a point of a
 * recommendation, an entry of a consent list, or a matter in a decision's own words.
 */
export interface Proposal {
  /** Its words, if they are printed apart from the decision's, and its number in their list. */
  readonly words?: readonly Span[] | undefined;
  readonly number?: number | undefined;
  /** By default, to do something. */
  readonly asks?: Ask | undefined;
  /** False if another body has the last word, true if this one has. */
  readonly isFinal?: boolean | undefined;
  /** What its reader takes the verdict to mean: the network, the model of verdicts, the rules or a profile. */
  readonly reading: Outcome;
  readonly wording?: Wording | undefined;
  /** The name of the check that has read the wording, which `--explain` shows. */
  readonly check?: string | undefined;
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
