// Text → its language, by the small words of each language we know.
import type { Lexicon } from '../../languages/lexicon.ts';
import { letterRuns } from '../../text/signs.ts';

export interface LanguageGuess {
  readonly lexicon: Lexicon;
  /** Share of the words that are small words of the language: 0..1. Real text has 0.2 and more. */
  readonly share: number;
}

/** Below this share of small words a text is of no language we know. */
const floor = 0.08;
/** Words looked at: enough to be sure, few enough to be quick. */
const sample = 4000;
/** Letters of the longest word. */
const longestWord = 30;

interface SmallWords {
  readonly places: ReadonlyMap<string, readonly number[]>;
  /** Letters of the longest of them: longer words need not be looked up. */
  readonly longest: number;
}

const kept = new WeakMap<readonly Lexicon[], SmallWords>();

/** The small words of all languages, each with the places of those that have it. */
function smallWords(lexicons: readonly Lexicon[]): SmallWords {
  const before = kept.get(lexicons);
  if (before) return before;
  const words = new Map<string, number[]>();
  for (const [i, { language }] of lexicons.entries())
    for (const word of language.general.functionWords) words.set(word, [...(words.get(word) ?? []), i]);
  const small = { places: words, longest: Math.max(0, ...[...words.keys()].map(({ length }) => length)) };
  kept.set(lexicons, small);
  return small;
}

/** Given folded text and the known languages, returns the likeliest one, or null where none fits. */
export function detectLanguage(folded: string, lexicons: readonly Lexicon[]): LanguageGuess | null {
  const words = letterRuns(folded.slice(0, 60_000), longestWord, sample);
  if (words.length === 0) return null;
  const { places, longest } = smallWords(lexicons);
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
