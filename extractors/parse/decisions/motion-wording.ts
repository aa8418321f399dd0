// Tells the words for a defeat that only word a motion from those that say what became of it.
//
//   A motion to replace the ~failed~ boiler …        A motion to note that the appeal ~was withdrawn~ was carried.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases, hasPhrase, listMatcher, longestAt } from '#extractors/text/phrases/matcher.ts';
import { type WordKeys, wordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';

/** Words between one in the motion and the motion's own verb. */
const maxLinkWords = 2;

const matchersOf = perLexicon(({ language: { results, presence, votes, general, details, attachments } }) => ({
  longSubjects: listMatcher(results.longSubjects),
  carriedVerbs: listMatcher(results.carriedVerbs),
  breaks: listMatcher([general.and, presence.but, results.clauses, results.negations, attachments.articles].flat()),
  afterVerb: listMatcher([
    ...[results.clauses, general.and, details.prepositions].flat(),
    ...votes.majorities.flatMap(([, phrases]) => phrases),
  ]),
}));

/** Where the opening of a sentence such as "~A motion to~ buy …" ends; 0 in other sentences. */
export function longSubjectEnd(folded: string, lexicon: Lexicon, keys: WordKeys = wordKeys(folded)): number {
  return longestAt(matchersOf(lexicon).longSubjects, folded, 0, folded.length, keys);
}

/** "the ~failed~ boiler", "Ash ~Falls~ contract", unlike "~failed~ by one vote" */
export function precedesNoun({ end }: Span, sentence: string, lexicon: Lexicon): boolean {
  const [, next] = /^ (\p{L}{3,30})/u.exec(sentence.slice(end, end + 31)) ?? [];
  if (!next || lexicon.language.general.functionWords.includes(next)) return false;
  return longestAt(matchersOf(lexicon).afterVerb, sentence, end + 1, sentence.length) <= end + 1;
}

/** Its last word stands between an article and a noun, in the wording of a motion. */
export function isAdjective(match: Span, sentence: string, lexicon: Lexicon): boolean {
  const previous = sentence.slice(0, match.end).split(' ').at(-2) ?? '';
  const hasArticle = lexicon.language.attachments.articles.includes(previous);
  // In "The motion to appoint her ~failed~ narrowly.", no other verb is left.
  const goesOn = /^ \p{L}{1,30},? \S/u.test(sentence.slice(match.end, match.end + 40));
  return hasArticle && goesOn && precedesNoun(match, sentence, lexicon) && longSubjectEnd(sentence, lexicon) > 0;
}

/** For a match that ends in a word for a defeat or a withdrawal, in a folded sentence. */
export function onlyWordsMotion(match: Span, sentence: string, lexicon: Lexicon): boolean {
  if (longSubjectEnd(sentence, lexicon) === 0) return false;
  if (isAdjective(match, sentence, lexicon)) return true;
  const { carriedVerbs, breaks } = matchersOf(lexicon);
  // "The motion to buy failed and the amendment was carried" has two clauses.
  const [clause = ''] = sentence.slice(match.end).split(/[,;:(\d]| - /u, 1);
  return findPhrases(carriedVerbs, clause).some((verb) => {
    const link = clause.slice(0, verb.start);
    return wordCount(link) <= maxLinkWords && !hasPhrase(breaks, link) && !precedesNoun(verb, clause, lexicon);
  });
}

/** A folded sentence words a motion, and has the verb of one that was carried. */
export const saysCarried = (sentence: string, lexicon: Lexicon): boolean =>
  longSubjectEnd(sentence, lexicon) > 0 && hasPhrase(matchersOf(lexicon).carriedVerbs, sentence);
