// Defines a matter: one motion or decision with its vote, built from statements by steps.ts.

import type { Statement, StatementKind } from '#extractors/parse/statements/statements.ts';
import type { Unit } from '#extractors/parse/statements/units.ts';
import type { VoteFacts } from '#extractors/parse/votes/vote-facts.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Matter {
  /** The statement that opened it. A `tally` is only a vote, on a motion that is printed further up or not at all. */
  readonly kind: StatementKind;
  /** Its deciding sentence; null where a label decides. */
  readonly deciding: (Span & Partial<Pick<Unit, 'listed'>>) | null;
  /** Text of the decision, in printed order. */
  readonly texts: readonly Span[];
  readonly vote: VoteFacts;
  /** Votes held before that one under the same label: on amendments and rival motions. */
  readonly earlier: readonly VoteFacts[];
  /** The line that only gives its number: "Res: 4184". */
  readonly numbered?: Span;
  /** The outcome given by a separate label: "Status: Goedgekeurd". */
  readonly said?: readonly Span[];
  /** A label says that the body that met only recommends it to another. */
  readonly recommended?: boolean;
  /** A motion whose own sentence states the result: "On motion of Ek the board approved …". */
  readonly atOnce?: boolean;
  /** Its wording is quoted or on separate lines, so the seconding is not part of the text. */
  readonly apart?: boolean;
  /** A motion with no result yet. */
  readonly open: boolean;
  /** A result follows further down, which may be its own. */
  readonly isAnswered?: boolean;
  /** It has words of its own: not only names of movers. */
  readonly worded: boolean;
  /** Index of the last statement that belongs to it. */
  readonly at: number;
}

/** A proposing sentence with its mover. */
export interface Proposal {
  readonly unit: Span;
  readonly vote: VoteFacts;
}

/** Text operations that extend a statement to its passage; see passages.ts. */
export interface MatterText {
  readonly textOf: (statement: Statement, at: number) => readonly Span[];
  /** Statements consumed by another's text (lists, quoted motions). */
  readonly taken: ReadonlySet<number>;
  /** Holds a tally that is printed before its decision. */
  readonly keep: (vote: VoteFacts) => void;
  readonly pending: () => VoteFacts;
  readonly hasPending: () => boolean;
  /** Does a confirming line decide by itself, without a motion before it? */
  readonly confirms: (statement: Statement) => boolean;
  /** Does a motion have wording besides the names of its movers? */
  readonly worded: (statement: Statement) => boolean;
  /** Does a verdict say by itself that a vote was held: "Carried."? "Adopted." does not. */
  readonly carries: (statement: Statement) => boolean;
  /** Does the wording of a motion follow the sentence that names its mover, perhaps as a resolution? */
  readonly leadsOn: (at: number, mayResolve?: boolean) => boolean;
  /** The sentence before, which proposed what is now seconded: "Ek proposed that …. This was seconded by Holm." */
  readonly proposal: (at: number) => Proposal | null;
  /** Does a text repeat most of a list? */
  readonly repeats: (texts: readonly Span[], list: readonly Span[]) => boolean;
  /** Is a statement the next of several resolutions separated by semicolons, "DÉCIDE …; CHARGE …"? */
  readonly runsInto: (matter: Matter, statement: Statement) => boolean;
  /** Is a statement the result of another motion than that of these texts, by the rank that it names? */
  readonly isOnAnother: (texts: readonly Span[], statement: Statement) => boolean;
  /** Are a motion and a later line about the same matter? */
  readonly related: (texts: readonly Span[], unit: Span) => boolean;
}

/** Unresolved motions are not decisions, but a seconded one without a printed result may have been carried. */
export function isDecision({ open, isAnswered, worded, vote }: Matter): boolean {
  return !open || (worded && (isAnswered || (vote.mover !== null && vote.seconder !== null)));
}

/** Whether ballots, counts or a majority are stated, with or without a result. */
export function hasVoteDetails({ ballots, counts, majority }: VoteFacts): boolean {
  return ballots.length > 0 || counts.yes !== null || counts.no !== null || majority !== null;
}
