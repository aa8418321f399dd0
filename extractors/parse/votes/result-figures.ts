// Reads figures without labels that stand directly beside the result, majority or method of a vote.
//
//   The motion did not carry (2-4).        einstimmig beschlossen 5 : 0        Roll call 4 to 1        4-1 motion carried
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import type { Span } from '#extractors/text/span.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { voteMatchers } from './matchers.ts';

interface ResultFigures extends Span {
  /** For, against, and perhaps abstained. */
  readonly figures: readonly number[];
  /** A word joins them, so the first may be that of the winning side. */
  readonly isWorded: boolean;
}

/** No leading zero, as in a date. After a colon or slash there is one digit, unlike in "19:30" and "12/24". */
const figuresOf = perLexicon(({ language: { votes } }: Lexicon) => {
  const count = String.raw`(?:0|[1-9]\d?)`;
  const pairs = [
    `${count} ?- ?${count}(?: ?- ?\\d)?`,
    `${count}[:/]\\d(?:[:/]\\d)?`,
    `${count} (?:[:/]|${votes.versus.join('|')}) ${count}`,
  ];
  return new RegExp(String.raw`(?<![\p{L}\d#§/-]|\d[.,:])(?:${pairs.join('|')})(?![\p{L}\d]|[-/.,:]\d| ?[%€])`, 'gu');
});

export function figuresBesideResult(text: string, lexicon: Lexicon, keys: WordKeys): ResultFigures | undefined {
  const found = [...text.matchAll(figuresOf(lexicon))];
  if (found.length === 0) return undefined;
  const { results, beside, majorities, methods, tallyLeads, verdicts, options } = voteMatchers(lexicon);
  const voting = [results, beside, majorities, methods, tallyLeads].flatMap((each): Span[] =>
    findPhrases<unknown>(each, text, keys),
  );
  const deciding = findPhrases<unknown>(voting.length > 0 ? decisionMatchers(lexicon).bare : verdicts, text, keys);
  const cues = [...voting, ...deciding];
  for (const { 0: printed, index: start } of found) {
    const end = start + printed.length;
    const figures = printed.match(/\d+/gu)?.map(Number) ?? [];
    const [yes = 0, no = 0] = figures;
    // "Approved 4/1" may be a date, and "24-25" is a financial year.
    if ((printed.includes('/') && voting.length === 0 && no > 0) || (yes > 12 && no === yes + 1)) continue;
    const isGap = (from: number, to: number): boolean => from <= to && /^[\s,;:.()[\]-]*$/u.test(text.slice(from, to));
    const opens = (words: readonly Span[]): boolean => words.some((each) => isGap(end, each.start));
    const isClosed = !/^ \p{L}/u.test(text.slice(end)) || opens(cues) || opens(findPhrases(options, text, keys));
    const isBeside = cues.some((cue) => isGap(cue.end, start)) || (start === 0 && opens(voting));
    if (isBeside && isClosed) return { start, end, figures, isWorded: /\p{L}/u.test(printed) };
  }
  return undefined;
}
