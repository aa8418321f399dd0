// Tells whether a text has words that could state a rare outcome.

import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { phrasePattern } from '#extractors/text/phrases/syntax.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Outcome } from '#schemas/record.ts';
import { isEmptyField } from '../empty-fields.ts';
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

/** A pattern for a count, or a word for none. */
const countOf = perLexicon(({ language: { general, details } }) => {
  const nobody = [...general.none, ...details.nothing].map((word) => phrasePattern(fold(word)));
  return String.raw`(?:\d{1,3}|${nobody.join('|')})`;
});

/** What may be an empty field: "Rejected: 0", "Seconder: None". */
const fields = perLexicon(
  (lexicon) => new RegExp(String.raw`(?<![\p{L}\d])(\p{L}{1,20})(?:\s?:\s?|\s)${countOf(lexicon)}(?![\p{L}\d])`, 'gu'),
);

/** "Nays: None", "Against 2", "0 imod": a side of a vote with its count. Every vote has one, however it went. "No. 12" is no refusal either. */
const tallies = perLexicon((lexicon) => {
  const side = `(?:${optionsOf(lexicon).source})`;
  const count = countOf(lexicon);
  const labelled = String.raw`${side}(?:[\s:=(–-]{1,4}${count}|\s?:)`;
  return new RegExp(String.raw`(?<![\p{L}\d])(?:${labelled}|${side}\.\s?\d{1,9}|${count}\s${side})(?![\p{L}\d])`, 'gu');
});

/** True for an outcome that needs none. */
export function hasGrounds(outcome: Outcome, texts: readonly Span[], { layout, folded, lexicon }: Segmented): boolean {
  const words = matchers(lexicon).get(outcome);
  if (!words) return true;
  return texts.some((span) => {
    const said = sliceOf(folded, span)
      .replaceAll(fields(lexicon), (field, label: string, at: number) =>
        isEmptyField(layout.text, span.start + at + label.length, lexicon) ? ' ' : field,
      )
      .replaceAll(tallies(lexicon), ' ');
    return hasPhrase(words, said);
  });
}
