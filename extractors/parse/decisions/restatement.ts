// Detects two texts that word the same motion.
//
//   Motion: to approve the purchase of a mower for $900.        Action: Approved the purchase of a mower for $900.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases } from '../../text/phrases/matcher.ts';
import { voteMatchers } from '../votes/matchers.ts';
import { decisionMatchers } from './matchers.ts';

/** Letters by which two forms of a word are compared: "approve", "approved". */
const stemLength = 5;
/** Words that two texts must share. With fewer, "the minutes" would restate any motion on minutes. */
const minShared = 2;
/** The share of the longer text's words that the shorter must have, unless they state the same sum or number. */
const minCoverage = 0.4;

const functionWords = perLexicon(
  ({ language: { general, meeting } }: Lexicon) =>
    new Set([...general.functionWords, ...general.and, ...general.that, ...meeting.articles]),
);

/**
 * All that one text says about the matter is in the other. A single other name or number makes it another matter.
 * A resolution that is printed below its carried motion may put that in other words, but with the same numbers.
 */
export function restates(one: string, other: string, lexicon: Lexicon, isResolution = false): boolean {
  const [few = new Set<string>(), many = few] = [one, other]
    .map((text) => subjectOf(fold(text), lexicon))
    .sort((a, b) => a.size - b.size);
  const hasNumber = few.values().some((word) => /^\d{3}/u.test(word));
  const shared = few.intersection(many);
  const hasOtherNumber = few.values().some((word) => /^\d/u.test(word) && !many.has(word));
  if (isResolution && !hasOtherNumber && shared.size >= Math.max(minShared, few.size / 2)) return true;
  return few.size >= minShared && few.isSubsetOf(many) && (hasNumber || few.size >= minCoverage * many.size);
}

/** The stems and numbers, without a leading label and the words of moving, deciding and voting. */
function subjectOf(folded: string, lexicon: Lexicon): Set<string> {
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
  return new Set(words.map(([word]) => (/\d/u.test(word) ? word.replace(/[.,]00$/u, '') : word.slice(0, stemLength))));
}
