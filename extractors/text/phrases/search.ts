// What the three ways to find a phrase have in common.
import type { Span } from '../offsets.ts';
import type { WordKeys } from './word-keys.ts';

export interface Found extends Span {
  readonly slots: Readonly<Record<string, Span>>;
}

export const noSlots: Found['slots'] = {};

/** `keys` are those of `folded`. */
export interface PhraseSearch {
  /** The first match at or after `from`. */
  next(folded: string, from: number, keys?: WordKeys): Found | null;
  /** The end of the match that starts at an offset, or -1. */
  endAt(folded: string, at: number): number;
  isWhole(folded: string, keys?: WordKeys): boolean;
}
