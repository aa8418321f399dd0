// Detects the language of a text by counting function words.

import { letterRuns } from '../text/characters.ts';
import { memoised } from '../text/memoised.ts';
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

/** A declared language needs this much of the best one's share. */
const closeShare = 0.9;
/** Function words that are also parts of names. */
const nameParticles = new Set('af an da das de del den der do dos du el la le te van von'.split(' '));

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

/**
 * Given folded text and the known languages, returns the likeliest one, or null where none fits. `declared` is the
 * language that the file names. Templates often name a wrong one, so it only decides a close result.
 */
export function detectLanguage(folded: string, lexicons: readonly Lexicon[], declared = ''): LanguageGuess | null {
  const words = letterRuns(folded.slice(0, 60_000), longestWord, sample);
  if (words.length === 0) return null;
  const { places, longest } = functionWords(lexicons);
  const [allCounts, plainCounts] = [lexicons.map(() => 0), lexicons.map(() => 0)];
  for (const word of words) {
    const owners = word.length <= longest ? places.get(word) : undefined;
    if (!owners) continue;
    const isPlain = !nameParticles.has(word);
    for (const place of owners) {
      allCounts[place] = (allCounts[place] ?? 0) + 1;
      if (isPlain) plainCounts[place] = (plainCounts[place] ?? 0) + 1;
    }
  }
  const all = ranked(allCounts, words.length, lexicons);
  const [first] = all;
  if (!first) return null;
  const plain = ranked(plainCounts, words.length, lexicons);
  const ownShare = plain.find(({ lexicon }) => lexicon === first.lexicon)?.share ?? 0;
  // In roll calls, "De Smet" and "Van den Berg" would count as Danish.
  const guesses = ownShare < first.share / 2 && (plain[0]?.share ?? 0) > ownShare ? plain : all;
  const [best = first] = guesses;
  const code = declared
    .toLowerCase()
    .split(/[-_]/, 1)[0]
    ?.replace(/^n[bn]$/, 'no');
  const named = guesses.find(({ lexicon }) => lexicon.language.code === code);
  if (named && named.share >= Math.max(closeShare * best.share, floor / 4)) return named;
  return first.share >= floor ? best : null;
}

/** The likeliest first. Of two equal ones, the earlier in `lexicons`. */
function ranked(counts: readonly number[], total: number, lexicons: readonly Lexicon[]): LanguageGuess[] {
  return lexicons.map((lexicon, i) => ({ lexicon, share: (counts[i] ?? 0) / total })).sort((a, b) => b.share - a.share);
}
