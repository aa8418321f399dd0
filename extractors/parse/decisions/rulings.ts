// Detects sentences that settle a motion, whatever its wording.
//
//   The proposal therefore fell.      The motion did not receive a second.      The Chair gave her casting vote against.

import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import type { Ruling } from '../../languages/word-lists/result-words.ts';
import {
  findPhrases,
  firstPhrase,
  hasPhrase,
  listMatcher,
  type PhraseMatch,
  phraseMatcher,
} from '../../text/phrases/matcher.ts';
import { type WordKeys, wordKeys } from '../../text/phrases/word-keys.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';

export const resultMatchers = perLexicon(({ language: { results } }: Lexicon) => ({
  rulings: phraseMatcher(results.rulings),
  thresholds: phraseMatcher(results.thresholds),
  effects: phraseMatcher(results.effects),
  unopposed: listMatcher(results.unopposed),
  amendments: listMatcher(results.amendments),
  conditions: listMatcher(results.conditions),
  negations: listMatcher(results.negations),
  disagreement: listMatcher(results.disagreement),
  addressed: listMatcher(results.addressed),
  past: listMatcher(results.past),
  operative: listMatcher(results.operative),
  operativeOpenings: listMatcher(results.operativeOpenings),
  itemWords: listMatcher(results.itemWords),
  except: listMatcher(results.except),
  arranging: listMatcher(results.arranging ?? []),
  qualified: listMatcher(results.qualified ?? []),
  undertakings: listMatcher(results.undertakings ?? []),
  collectives: listMatcher(results.collectives ?? []),
  unnamedMatters: listMatcher(results.unnamedMatters ?? []),
  pulled: listMatcher(results.pulled),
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
  const isOpinion = findPhrases(voteMatchers(lexicon).wordings, folded, keys).some(
    ({ start, end }) => start < match.end && match.end < end,
  );
  return isOpinion || findPhrases(conditions, folded, keys).some(({ start }) => start < match.start) ? null : match;
}

/** Whether the motion was voted on and not carried. */
export function isDefeat(ruling: Ruling | undefined): boolean {
  return ruling === 'lost' || ruling === 'short' || ruling === 'casting-against';
}
