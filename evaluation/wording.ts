// Compares the words of two texts, ignoring case, diacritics and punctuation.
import { normaliseText } from '#extractors/text/normalisation.ts';
import { diceCoefficient, overlapCoefficient } from '#extractors/text/similarity.ts';

/** Share of like words from which two texts are the same fact; measured on the labelled documents by the scorer's authors. */
export const minSimilarity = {
  /** Item titles, decision texts, attachment names. */
  same: 0.75,
  /** Organisation, body and place, which are often printed longer or shorter. */
  place: 0.6,
  /** Titles of items with the same number, and decisions as far as their outcome is asked. */
  loose: 0.5,
  /** The share of the shorter of two decisions that lies in the other, from which a decision counts as found. */
  found: 0.8,
} as const;

/** The words and numbers of a text, folded to plain lower-case letters. */
export function tokens(text: string | null): string[] {
  return normaliseText(text ?? '').match(/[\p{L}\p{N}]+/gu) ?? [];
}

/** 0..1: the F1 of two bags of words; two empty texts are alike. */
export function tokenF1(one: string | null, other: string | null): number {
  return diceCoefficient(tokens(one), tokens(other));
}

/** 0..1: the share of the shorter text's words that are in the other. */
export function containment(one: string, other: string): number {
  return overlapCoefficient(tokens(one), tokens(other));
}

/** The same words in the same order. */
export function sameWords(one: string | null, other: string | null): boolean {
  return tokens(one).join(' ') === tokens(other).join(' ');
}

/** The token F1 where it reaches `least`, else 0: not the same fact. */
export function similarityFrom(least: number, one: string | null, other: string | null): number {
  const f1 = tokenF1(one, other);
  return f1 >= least ? f1 : 0;
}
