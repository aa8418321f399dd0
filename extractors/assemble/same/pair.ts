// Two claims with what is known of their places, and the answers that a comparison can give.
import type { Claim } from './claim.ts';

/** What the print of one decision makes of the second sum, beside the first. */
export type Tie =
  /** It is another cell of the same row. */
  | 'cell'
  /** It is the sum of the rows or sums next to the first. */
  | 'parts'
  /** "£900, including ~£40~" */
  | 'included'
  /** "£336 (16 hours at ~£21~)" */
  | 'aside'
  /** "£750 towards an engine costing ~£3,100~" */
  | 'cost'
  /** One of them is printed with or without tax. */
  | 'tax'
  /** The first changes a contract. */
  | 'change'
  /** It follows a price, under a verb that spends nothing. */
  | 'bargain'
  /** It was proposed, budgeted or remarked for what the first pays. */
  | 'alternative';

/** Where two claims stand to each other. */
export interface Relation {
  /** The narrowest thing that holds both. `print`: they are one printed sum. `nested`: one's item is part of the other's. */
  readonly within: 'print' | 'sentence' | 'decision' | 'motion' | 'item' | 'nested' | 'meeting' | 'archive';
  /** From the first to the second, if they are in different meetings. Infinite if unknown. */
  readonly days?: number;
  /** How the second's item follows the first's: as a later reading, in another body, in its case, or only under its title. */
  readonly link?: 'reading' | 'body' | 'case' | 'title' | undefined;
  readonly tie?: Tie | undefined;
  /** Their payees have one id, which also joins names that a person has merged. */
  readonly hasOnePayee?: boolean;
  /** Cents that have been taken for parts of the first so far. */
  readonly paid?: number;
}

export interface Pair extends Required<Omit<Relation, 'link' | 'tie'>>, Pick<Relation, 'link' | 'tie'> {
  readonly a: Claim;
  readonly b: Claim;
  readonly isEqual: boolean;
}

export interface Answer {
  /** Only `same` removes anything. `unsure` keeps both, and marks them. */
  readonly verdict: 'same' | 'different' | 'unsure';
  /** Of two that are the same, the one that stands for both. */
  readonly keeps?: 'first' | 'second';
}

export const different: Answer = { verdict: 'different' };
export const unsure: Answer = { verdict: 'unsure' };
export const first: Answer = { verdict: 'same', keeps: 'first' };
export const second: Answer = { verdict: 'same', keeps: 'second' };
