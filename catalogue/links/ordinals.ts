// Finds the words of a title that number its meeting: "the Fortieth Meeting", "Einundvierzigste Sitzung".
import { lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { memoised } from '../memoised.ts';
import { wordsOf } from '../search/folding.ts';

/** A smaller cardinal is no part of an ordinal, but may number the parts of one meeting: "Part Two". */
const minCardinal = 20;
/** Letters. Shorter stems are in too many other words. */
const minStem = 4;

/** Without its gender and case, so that "vierten" equals "vierte", and "quarta" equals "quarto". */
const withoutEnding = (word: string): string => word.replace(/(?<=e)[nrs]$/u, '').replace(/a$/u, 'o');

/** The word lists have ordinals only for the days of a month. Larger ones contain the stem of their cardinal. */
const ordinalTest = memoised((code: string) => {
  const { general, historical } = lexiconFor(code).language;
  const days = new Set(wordsOf(historical.days, 'und').map(withoutEnding));
  const stems = Object.entries({ ...general.numberWords, ...historical.numbers })
    .flatMap(([word, value]) => (value >= minCardinal ? wordsOf(word, 'und').slice(-1) : []))
    .map((word) => word.replace(/[aeoy]$/u, ''))
    .filter(({ length }) => length >= minStem);
  return (word: string): boolean => days.has(withoutEnding(word)) || stems.some((stem) => word.includes(stem));
});

export const ordinalsIn = (title: string, language: string): string[] =>
  wordsOf(title, 'und').filter(ordinalTest(language)).map(withoutEnding);
