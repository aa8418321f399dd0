// Weights terms by TF-IDF.
import type { Term } from './terms.ts';

export interface Corpus {
  /** Number of items. */
  readonly size: number;
  /** Number of items that contain a stem. */
  frequencyOf(stem: string): number;
}

/** The terms of one item that share a stem. `word` is the shortest, which is closest to the dictionary form. */
export interface CountedTerm extends Term {
  readonly count: number;
}

/** By stem, in order of first occurrence. */
export function countTerms(terms: readonly Term[]): ReadonlyMap<string, CountedTerm> {
  const counted = new Map<string, { stem: string; word: string; count: number }>();
  for (const { stem, word } of terms) {
    const known = counted.get(stem);
    if (known === undefined) counted.set(stem, { stem, word, count: 1 });
    else {
      known.count += 1;
      if (word.length < known.word.length) known.word = word;
    }
  }
  return counted;
}

/** The weight of each stem, highest first. */
export function termWeights(terms: Iterable<CountedTerm>, { size, frequencyOf }: Corpus): Map<string, number> {
  const idf = (stem: string): number => 1 + Math.log(size / (1 + Math.min(size, frequencyOf(stem))));
  const weights = Array.from(terms, ({ stem, count }) => [stem, count * idf(stem)] as const);
  return new Map(weights.sort((one, other) => other[1] - one[1]));
}
