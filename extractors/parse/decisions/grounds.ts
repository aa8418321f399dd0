// Tells whether a text has words that could state a rare outcome.
import type { Outcome } from '../../../schemas/record.ts';
import { perLexicon } from '../../languages/lexicon.ts';
import type { Segmented } from '../../outline/model.ts';
import { fold } from '../../text/folding.ts';
import { hasPhrase, listMatcher } from '../../text/phrases/matcher.ts';
import { phrasePattern } from '../../text/phrases/syntax.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { optionsOf } from '../votes/options.ts';

const matchers = perLexicon(({ language: { decisions, results } }) => {
  const stating = (outcome: Outcome): string[] => [
    ...decisions.outcomes.flatMap(([each, phrases]) => (each === outcome ? phrases : [])),
    ...(outcome === 'rejected' ? results.negations : []),
  ];
  return new Map(
    results.grounds.map(([outcome, stems]) => [outcome as Outcome, listMatcher([...stems, ...stating(outcome)])]),
  );
});

/** "Nays: None", "Against 2", "0 imod": a side of a vote with its count. Every vote has one, however it went. "No. 12" is no refusal either. */
const tallies = perLexicon((lexicon) => {
  const { general, details } = lexicon.language;
  const side = `(?:${optionsOf(lexicon).source})`;
  const nobody = [...general.none, ...details.nothing].map((word) => phrasePattern(fold(word))).join('|');
  const count = String.raw`(?:\d{1,3}|${nobody})`;
  const labelled = String.raw`${side}(?:[\s:=(–-]{1,4}${count}|\s?:)`;
  const emptyField = String.raw`\p{L}{1,20}\s?:\s(?:0(?![-:/]\d)|(?:${nobody})(?=$|[.;]|\s\S{1,20}:))`;
  return new RegExp(
    String.raw`(?<![\p{L}\d])(?:${labelled}|${side}\.\s?\d{1,9}|${count}\s${side}|${emptyField})(?![\p{L}\d])`,
    'gu',
  );
});

/** True for an outcome that needs none. */
export function hasGrounds(outcome: Outcome, texts: readonly Span[], { folded, lexicon }: Segmented): boolean {
  const words = matchers(lexicon).get(outcome);
  return !words || texts.some((span) => hasPhrase(words, sliceOf(folded, span).replaceAll(tallies(lexicon), ' ')));
}
