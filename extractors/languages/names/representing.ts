// Finds the start of the organisation that a person represents.

import { longestAt } from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import type { NameWords } from './name-words.ts';

/**
 * After "representing", "fra", "Firma", where a name in capitals follows; else the start. Short words with a capital are
 * parts of names: "Von der Au".
 */
export function representingEnd(text: string, folded: string, span: Span, words: NameWords, keys?: WordKeys): number {
  if (!/^(?:\p{Ll}|\p{Lu}\p{Ll}{3})/u.test(text.slice(span.start, span.end))) return span.start;
  const end = longestAt(words.representing, folded, span.start, span.end, keys);
  const following = /^\s{1,3}["“]?[\p{Lu}\d]/u.test(text.slice(end, end + 5));
  return end > span.start && following ? end : span.start;
}
