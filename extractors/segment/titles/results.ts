// Matches an outcome that is printed like a title.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { phraseBook } from '../../text/phrase.ts';

/** "GRANTED", "Adopted Item …": a bold result is not a heading. */
export const resultMatcher = perLexicon(({ language }: Lexicon) => phraseBook([[true, language.decisions.bare]]));
