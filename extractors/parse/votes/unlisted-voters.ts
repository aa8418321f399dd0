// Reads whether more people may vote than the attendance lists.
//
//   Annual General Meeting        Present: Ann Holm, Bo Ek and 40 members        The postal ballot was counted.
import type { SourceText } from '#extractors/outline/model.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { voteMatchers } from './matchers.ts';

/** How many more, by the words of the opening or of the vote's item. Infinity if they give no number. */
export function unlistedVotersIn(opening: Span, item: Span, { folded, lexicon }: SourceText): number {
  const sizesIn = (span: Span): number[] => {
    const words = sliceOf(folded, span);
    return findPhrases(voteMatchers(lexicon).unlisted, words).map(({ slots: { number } }) =>
      number ? Number(sliceOf(words, number)) : Infinity,
    );
  };
  // The numbers in the item are those of the vote itself.
  return Math.max(0, ...sizesIn(opening), ...sizesIn(item).filter((size) => size === Infinity));
}
