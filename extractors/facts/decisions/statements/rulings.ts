// Detects sentences that settle a motion, whatever its wording.
//
//   The proposal therefore fell.      The motion did not receive a second.      The Chair gave her casting vote against.

import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import type { Ruling } from '../../../languages/result-words.ts';
import { findPhrases, firstPhrase, hasPhrase, type PhraseMatch, phraseBook } from '../../../text/phrase.ts';
import { type WordKeys, wordKeys } from '../../../text/word-keys.ts';
import { voteBooks } from '../../votes/books.ts';
import { decisionMatchers } from '../phrase-matchers.ts';

export const resultMatchers = perLexicon(({ language: { results } }: Lexicon) => ({
  rulings: phraseBook(results.rulings),
  thresholds: phraseBook(results.thresholds),
  amendments: phraseBook([[true, results.amendments]]),
  conditions: phraseBook([[true, results.conditions]]),
  negations: phraseBook([[true, results.negations]]),
  disagreement: phraseBook([[true, results.disagreement]]),
  addressed: phraseBook([[true, results.addressed]]),
  past: phraseBook([[true, results.past]]),
  operative: phraseBook([[true, results.operative]]),
  operativeOpenings: phraseBook([[true, results.operativeOpenings]]),
  except: phraseBook([[true, results.except]]),
  pulled: phraseBook([[true, results.pulled]]),
}));

/** The ruling of a folded sentence, unless it is hypothetical or about another time. */
export function rulingIn(
  folded: string,
  lexicon: Lexicon,
  keys: WordKeys = wordKeys(folded),
): PhraseMatch<Ruling> | null {
  const { rulings, conditions } = resultMatchers(lexicon);
  const match = firstPhrase(rulings, folded, keys);
  if (!match || hasPhrase(decisionMatchers(lexicon).otherTimes, folded, keys)) return null;
  const isOpinion = findPhrases(voteBooks(lexicon).wordings, folded, keys).some(
    ({ start, end }) => start < match.end && match.end < end,
  );
  return isOpinion || findPhrases(conditions, folded, keys).some(({ start }) => start < match.start) ? null : match;
}

/** Whether the motion was voted on and not carried. */
export function isDefeat(ruling: Ruling | undefined): boolean {
  return ruling === 'lost' || ruling === 'short' || ruling === 'casting-against';
}
