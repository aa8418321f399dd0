// Detects deciding sentences that do not name their subject.
//
//   Begge genvalgt.      Vedtaget med stort flertal.      ADOPTÉ à l'unanimité.      ~Budgettet blev godkendt.~
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';

const functionWords = perLexicon(({ language: { general, votes, decisions } }: Lexicon) => {
  const words = [
    ...general.functionWords,
    ...general.and,
    ...general.that,
    ...decisions.everybody,
    ...Object.keys(general.numberWords),
  ];
  return new Set<string>([...words, ...votes.options.flatMap(([, options]) => options)]);
});

/** Whether a folded sentence has only outcome, vote and function words. */
export function lacksSubject(folded: string, lexicon: Lexicon): boolean {
  const keys = wordKeys(folded);
  const { bare, fragments, elected } = decisionMatchers(lexicon);
  const { verdicts, majorities, methods, counts } = voteMatchers(lexicon);
  const applicable = [bare, fragments, elected, verdicts, majorities, methods, counts];
  const stated = applicable
    .flatMap((matcher) => findPhrases<unknown>(matcher, folded, keys))
    .filter(({ phrase }) => !phrase.includes('…'));
  const words = [...folded.matchAll(/\p{L}+/gu)];
  const isMatched = (start: number) => stated.some((match) => match.start <= start && match.end > start);
  return words.every((word) => isMatched(word.index) || functionWords(lexicon).has(word[0]));
}

/** "Both re-elected." decides on those named before. */
export function decidesOnAll(folded: string, lexicon: Lexicon): boolean {
  return startsWithPhrase(decisionMatchers(lexicon).everybody, folded) !== null && lacksSubject(folded, lexicon);
}
