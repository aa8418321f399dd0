// Reads the text around a decision, because its own words may say neither what was moved nor whether it was carried.
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { countsIn } from '#extractors/parse/votes/counts.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase } from '#extractors/text/phrases/matcher.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';
import { ineffective } from '../outcomes.ts';
import type { Example } from './examples.ts';
import type { Place } from './facts.ts';
import type { Places } from './places.ts';
import { fixedWords } from './wording.ts';

/** A decision with fewer words is shown with the text before it, of which so many words are kept. */
const words = { selfExplanatory: 8, shown: 40 } as const;
const notAdopted: readonly unknown[] = [...ineffective, 'no-decision'];

/** From the paragraph before a place to the end of its item. */
function surroundingsOf({ document, start }: Place, places: Places): Span {
  const text = places.textOf(document);
  const headings = places.inDocument('heading', document);
  const paragraph = text.slice(0, start).trimEnd().lastIndexOf('\n') + 1;
  return {
    start: Math.max(paragraph, headings.findLast((each) => each.start <= start)?.start ?? 0),
    end: headings.find((each) => each.start > start)?.start ?? text.length,
  };
}

/** What a decision such as "Approved" is about. */
export function subjectOf(place: Place, places: Places): string | undefined {
  if (place.operative || fixedWords(place.wording).length >= words.selfExplanatory) return place.operative ?? undefined;
  const before = places.textOf(place.document).slice(surroundingsOf(place, places).start, place.start);
  return before.trim().split(/\s+/u).slice(-words.shown).join(' ') || (place.title ?? undefined);
}

/** The results of the votes around a place, and every sign there that a motion did not take effect. */
function resultsAround(place: Place, places: Places): Set<unknown> {
  const span = surroundingsOf(place, places);
  const near = (role: string): Place[] =>
    places.inDocument(role, place.document).filter((other) => other.fact !== place.fact && overlaps(other, span));
  const lexicon = lexiconFor(places.languageOf(place.document));
  const { rulings, negations, disagreement } = resultMatchers(lexicon);
  const text = fold(places.textOf(place.document).slice(span.start, span.end));
  const outcomes = [
    ...near('decision').map(({ before }) => before.outcome),
    ...findPhrases(decisionMatchers(lexicon).outcomes, text).map(({ meaning }) => meaning),
  ];
  const tallies = text.split('\n').flatMap((line) => countsIn(line, 0, lexicon, wordKeys(line))?.counts ?? []);
  return new Set([
    ...near('vote').flatMap(({ before }) => before.result ?? []),
    ...tallies.flatMap(({ yes, no }) => (yes === null || no === null ? [] : yes > no ? 'pass' : 'fail')),
    ...outcomes.filter((outcome) => notAdopted.includes(outcome)),
    ...findPhrases(rulings, text).map(({ meaning }) => meaning),
    ...(hasPhrase(negations, text) || hasPhrase(disagreement, text) ? ['negated'] : []),
  ]);
}

/** Tests whether a motion ended as that of the example did. `same` are the decisions with its wording. */
export function sameResultTest(example: Example, same: readonly Place[], places: Places): (place: Place) => boolean {
  const own = same.filter(({ document }) => document === example.document);
  const source = own.find(({ isConfirmed, title }) => isConfirmed && title === example.title) ?? own[0];
  const expected = source ? resultsAround(source, places) : new Set();
  const isAdopted = !notAdopted.includes(example.values.outcome ?? source?.before.outcome);
  return (place) => {
    const found = resultsAround(place, places);
    // An adoption is no less certain for a vote that passes, or for the lack of an objection.
    const isHarmless = (result: unknown): boolean => isAdopted && found.has(result) === (result === 'pass');
    return found.symmetricDifference(expected).values().every(isHarmless);
  };
}
