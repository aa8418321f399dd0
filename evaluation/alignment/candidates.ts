// Chooses among the places where a labelled fact may be printed.
import type { SourcedSpan } from '#extractors/annotations/annotation.ts';
import { overlap } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Scored extends Span {
  readonly score: number;
}

export const alignmentThresholds = {
  /** Similarity below which a passage is not the labelled text. Low enough for poor scans. */
  quote: 0.5,
  /** Similarity from which a fact of the rules is taken as it is, so that a stray word teaches nothing. */
  confirmed: 0.9,
} as const;

/** Labels rank like a reviewer's corrections. */
export function labelledSpan({ start, end }: Span): SourcedSpan {
  return { start, end, source: 'correction', confidence: 1 };
}

/** The first candidate with the highest score that overlaps none of `taken`. */
export function bestOf<T extends Scored>(candidates: readonly T[], taken: readonly Span[] = []): T | undefined {
  return candidates
    .filter((candidate) => !taken.some((span) => overlap(span, candidate) > 0))
    .sort((a, b) => b.score - a.score)[0];
}

/** 0..2: how many ends of a span are also those of a sentence, line or cell. */
export function cleanEnds(text: string, { start, end }: Span): number {
  const starts = /(?:^|[\n\t\f.:;)•–-]|\d)\s?$/u.test(text.slice(Math.max(0, start - 3), start));
  const ends = /^(?:[.!?]|.\s?(?:$|[\n\t\f.:;–-]))/u.test(text.slice(end - 1, end + 3));
  return Number(starts) + Number(ends);
}
