// Weights terms with natural's TF-IDF.
import { TfIdf } from 'natural/lib/natural/tfidf/index.js';
import type { Term } from './terms.ts';

export interface Corpus {
  /** Number of items. */
  readonly size: number;
  /** Number of items that contain a stem. */
  frequencyOf(stem: string): number;
}

/** The weight of each stem, highest first. */
export function termWeights(terms: readonly Term[], { size, frequencyOf }: Corpus): Map<string, number> {
  const model = new TfIdf();
  // natural's own formula, but from counts: it would hold every item in memory and scan them all for each term.
  model.idf = (stem) => 1 + Math.log(size / (1 + Math.min(size, frequencyOf(stem))));
  model.addDocument(terms.map(({ stem }) => stem));
  return new Map(model.listTerms(0).map(({ term, tfidf }) => [term, tfidf]));
}
