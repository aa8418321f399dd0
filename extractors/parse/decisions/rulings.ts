// Detects sentences that settle a motion, whatever its wording.
//
//   The proposal therefore fell.      The motion did not receive a second.      The Chair gave her casting vote against.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { Ruling } from '#extractors/languages/word-lists/result-words.ts';
import {
  findPhrases,
  firstPhrase,
  hasPhrase,
  listMatcher,
  type PhraseMatch,
  phraseMatcher,
} from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';
import { longSubjectEnd, onlyWordsMotion, precedesNoun } from './motion-wording.ts';

export const resultMatchers = perLexicon(({ language: { results } }: Lexicon) => ({
  rulings: phraseMatcher(results.rulings),
  thresholds: phraseMatcher(results.thresholds),
  effects: phraseMatcher(results.effects),
  unopposed: listMatcher(results.unopposed),
  amendments: listMatcher(results.amendments),
  clauses: listMatcher(results.clauses),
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
  const distant = (): PhraseMatch<Ruling> | undefined =>
    distantRulings(folded, lexicon, keys).find((each) => !precedesNoun(each, folded, lexicon));
  const match = firstPhrase(rulings, folded, keys) ?? distant();
  if (!match || hasPhrase(decisionMatchers(lexicon).otherTimes, folded, keys)) return null;
  const isOpinion = findPhrases(voteMatchers(lexicon).wordings, folded, keys).some(
    ({ start, end }) => start < match.end && match.end < end,
  );
  return isOpinion || findPhrases(conditions, folded, keys).some(({ start }) => start < match.start) ? null : match;
}

/** Characters of a sentence that words a motion and rules on it. */
const maxLength = 500;

/** "~A motion~ to buy a piano ~fell~.": with a short subject, the sentence is a ruling. "… the tree that fell" is none. */
export function distantRulings(
  folded: string,
  lexicon: Lexicon,
  keys: WordKeys = wordKeys(folded),
): PhraseMatch<Ruling>[] {
  const from = folded.length > maxLength ? 0 : longSubjectEnd(folded, lexicon, keys);
  if (from === 0) return [];
  const { rulings, clauses } = resultMatchers(lexicon);
  const { results, attendance, attachments, general } = lexicon.language;
  const { formal } = decisionMatchers(lexicon);
  const subject = results.shortSubject;
  const candidates = rulings.candidates(wordKeys(`${subject} ${folded.slice(from)}`));
  if (candidates.length === 0) return [];
  return [...folded.slice(from + 1).matchAll(/ /gu)].flatMap(({ index }) => {
    const start = from + index + 2;
    const short = `${subject} ${folded.slice(start)}`;
    const match = candidates.flatMap((each) => each.matches(short)).find((each) => each.start < subject.length);
    if (!match) return [];
    const [motion, end] = [folded.slice(from, start), start + match.end - subject.length - 1];
    const isRelative = motion
      .split(' ')
      .slice(-4)
      .some((word) => attendance.relatives.includes(word));
    // "to cut and ~fell~ a conifer"
    const [, next = ''] = /^ (\p{L}{1,9}) \p{L}/u.exec(folded.slice(end, end + 12)) ?? [];
    const isLinked = general.and.includes(folded.slice(0, end).split(' ').at(-2) ?? '');
    if (isLinked && (attachments.articles.includes(next) || Object.hasOwn(general.numberWords, next))) return [];
    const isWording = isRelative || hasPhrase(clauses, motion) || onlyWordsMotion({ start, end }, folded, lexicon);
    return isWording || hasPhrase(formal, motion) ? [] : { ...match, start, end };
  });
}

/** Whether the motion was voted on and not carried. */
export function isDefeat(ruling: Ruling | undefined): boolean {
  return ruling === 'lost' || ruling === 'short' || ruling === 'casting-against';
}
