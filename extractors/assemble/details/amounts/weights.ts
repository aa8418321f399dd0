// A sum with the probability that it is spent, which each step may raise or lower.
import { sureKind } from '../../../../schemas/decision.ts';
import type { AmountKind } from '../../../../schemas/record.ts';
import type { PrintedSum } from './sums.ts';

export interface Sum extends PrintedSum {
  /** The probability that it is expenditure which no other sum of the decision covers. */
  spent: number;
  /** As a reader has named it; null if none has. */
  readonly kind: AmountKind | null;
  /** It is printed in the decision or its operative text, or a reader has given it to the decision. */
  readonly isOwn: boolean;
  /** A language model has given its kind, so its wording casts no doubt on it. */
  readonly isGiven?: boolean;
}

/** `spent` for a sum that may as well be expenditure as not. */
export const undecided = 0.5;

export const isSure = ({ spent }: Sum): boolean => spent >= sureKind;
export const isPossible = ({ spent }: Sum): boolean => 1 - spent < sureKind;
export const isListed = ({ list }: Sum): boolean => list !== undefined;

/** By which a total may differ from the sum of its parts, for rounding. */
export const tolerance = 0.011;
/** The share of its rows that a total must reach if it does not add up, as happens when a row is misread. */
export const minTotalShare = 0.7;
/** The highest factor from a net price to the gross one. */
export const maxTax = 1.28;
/** Characters on either side of a sum in which a word labels it. */
export const labelReach = 30;

export function totalOf(sums: readonly { readonly value: number }[]): number {
  return sums.reduce((total, { value }) => total + value, 0);
}
