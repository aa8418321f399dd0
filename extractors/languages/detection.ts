// Detects the language of a text by counting function words.

import type { Layout } from '../layout/model.ts';
import { memoised } from '../memoised.ts';
import { letterRuns } from '../text/characters.ts';
import type { Lexicon } from './lexicon.ts';

export interface LanguageGuess {
  readonly lexicon: Lexicon;
  /** Share of function words, 0..1. Real text has at least 0.2. */
  readonly share: number;
}

/** Below this share of function words the language is unknown. */
const floor = 0.08;
/** Words sampled: enough to be reliable, few enough to be fast. */
const sample = 4000;
/** Letters of the longest word. */
const longestWord = 30;

interface FunctionWords {
  readonly places: ReadonlyMap<string, readonly number[]>;
  /** Length of the longest function word; longer words skip the lookup. */
  readonly longest: number;
}

/** Maps each function word to the indices of the languages that have it. */
const functionWords = memoised((lexicons: readonly Lexicon[]): FunctionWords => {
  const words = new Map<string, number[]>();
  for (const [i, { language }] of lexicons.entries())
    for (const word of language.general.functionWords) words.set(word, [...(words.get(word) ?? []), i]);
  return { places: words, longest: Math.max(0, ...[...words.keys()].map(({ length }) => length)) };
});

/** Given folded text and the known languages, returns the likeliest one, or null where none fits. */
export function detectLanguage(folded: string, lexicons: readonly Lexicon[]): LanguageGuess | null {
  const words = letterRuns(folded.slice(0, 60_000), longestWord, sample);
  if (words.length === 0) return null;
  const { places, longest } = functionWords(lexicons);
  const counts = lexicons.map(() => 0);
  for (const word of words) {
    const known = word.length > longest ? undefined : places.get(word);
    if (known) for (const place of known) counts[place] = (counts[place] ?? 0) + 1;
  }
  const guesses = lexicons.map((lexicon, i) => ({ lexicon, share: (counts[i] ?? 0) / words.length }));
  const best = guesses.reduce<LanguageGuess | null>(
    (top, guess) => (!top || guess.share > top.share ? guess : top),
    null,
  );
  return best && best.share >= floor ? best : null;
}

/** Where the text that shows a document's language ends. Its furniture counts, unless that holds a translation. */
export function ownLanguageEnd({ text, furniture, bodyEnd }: Layout): number {
  return furniture.some(({ kind }) => kind === 'translation') ? bodyEnd : text.length;
}
