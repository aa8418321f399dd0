// Reduces a motion to the words that say what it is about, so that two wordings of it can be compared.
//
//   Motion: to approve the purchase of a mower for $900.        Action: Approved the purchase of a mower for $900.
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';

/** Letters by which two forms of a word are compared: "approve", "approved". */
const stemLength = 5;

const functionWords = perLexicon(
  ({ language: { general, meeting } }: Lexicon) =>
    new Set([...general.functionWords, ...general.and, ...general.that, ...meeting.articles]),
);

/** The stems and numbers, without a leading label and the words of moving, deciding and voting. */
export function subjectOf(folded: string, lexicon: Lexicon): string[] {
  const { outcomes, formal, soft, proposing } = decisionMatchers(lexicon);
  const { results, verdicts, majorities, counts, moverBefore } = voteMatchers(lexicon);
  const wording = [outcomes, formal, soft, proposing, results, verdicts, majorities, counts, moverBefore]
    .flatMap((matcher) => findPhrases<unknown>(matcher, folded))
    .filter(({ phrase }) => !/…|(?:^| )\*(?: |$)/u.test(phrase));
  const label = /^[\p{L} ]{2,20}:/u.exec(folded)?.[0].length ?? 0;
  const words = [...folded.matchAll(/\p{L}{1,40}|\d[\d.,]{0,20}\d|\d/gu)].filter(
    ({ 0: word, index }) =>
      index >= label &&
      !functionWords(lexicon).has(word) &&
      !wording.some(({ start, end }) => start <= index && index < end),
  );
  return [
    ...new Set(words.map(([word]) => (/\d/u.test(word) ? word.replace(/[.,]00$/u, '') : word.slice(0, stemLength)))),
  ];
}
