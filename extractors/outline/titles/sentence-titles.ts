// Detects whether the title of a numbered line is a sentence or the start of one.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { spacePartCount } from '#extractors/text/characters.ts';
import type { Span } from '#extractors/text/span.ts';
import { segmentThresholds as t } from '../thresholds.ts';

/** Short function words only: longer ones ("møte") may end a title. */
const functionWords = perLexicon(
  ({ language }: Lexicon) => new Set(language.general.functionWords.filter((word) => word.length <= t.smallWord)),
);

/** Characters examined at the end of a title, to avoid scanning all of it. */
const tailLength = 13;

/**
 * `The chair welcomed everyone.`, `It was noted that:`, `The plan was sent to the  ⇥  AH`: ends as a sentence does, or in
 * the middle of one. `Bills of December 2015.` is a title that ends in a year. `next` is the index of the block below.
 */
export function isSentenceTitle(
  { text, blocks }: Layout,
  folded: string,
  lexicon: Lexicon,
  { start, end }: Span,
  next: number,
): boolean {
  const words = spacePartCount(text.slice(start, end));
  if (words < t.stoppedTitle) return false;
  if (text[end] === ':') return true;
  const tail = text.slice(Math.max(start, end - tailLength), end);
  if (/\s(?:19|20)\d{2}\.$/u.test(tail)) return words > t.shortTitle;
  if (/(?:\p{Ll}{2}|\d)[.!?]["”)]?$/u.test(tail)) return true;
  const below = blocks[next];
  const continues = below !== undefined && /^\p{Ll}{2}/u.test(text.slice(below.start, below.start + 2));
  return (
    continues ||
    functionWords(lexicon).has(/\p{L}{1,12}$/u.exec(folded.slice(Math.max(start, end - tailLength), end))?.[0] ?? '')
  );
}
