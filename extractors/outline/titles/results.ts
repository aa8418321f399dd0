// Matches an outcome that is printed like a title.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listMatcher } from '#extractors/text/phrases/matcher.ts';

/** "GRANTED", "Adopted Item …": a bold result is not a heading. */
export const resultMatcher = perLexicon(({ language }: Lexicon) => listMatcher(language.decisions.bare));
