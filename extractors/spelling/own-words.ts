// Counts the words of a document, so that its well-read spellings can correct the others.
import { mayBeMisread } from '../text/misreadings.ts';
import type { ScannedPage } from './scanned-pages.ts';
import { correcting, misreading } from './thresholds.ts';
import { isLetters, isLowercase, type Token } from './tokens.ts';

/** Words are given in lowercase. */
export interface OwnWords {
  /** How often the word is read with confidence. */
  count(word: string): number;
  /** False if the document has only a text layer, all of whose words count as well read. */
  readonly hasConfidences: boolean;
  /** The share of the document's words that so many occurrences are. */
  share(count: number): number;
  /** How often the second word follows the first, at any confidence. */
  pairs(first: string | undefined, second: string | undefined): number;
  /** Whether the document has the word without a capital, which a name never is. */
  isInLowercase(word: string): boolean;
  /** Whether both follow given names or initials, and never the same. */
  areTwoPeople(one: string, other: string): boolean;
}

export const isWellRead = ({ word }: Token): boolean => (word.confidence ?? 1) >= misreading.wellRead;

export function ownWordsOf(pages: readonly ScannedPage[]): OwnWords {
  const [counts, pairs] = [new Map<string, number>(), new Map<string, number>()];
  const [lowercase, givenNames] = [new Set<string>(), new Map<string, Set<string>>()];
  let total = 0;
  for (const { tokens } of pages)
    for (const [at, token] of tokens.entries()) {
      if (token.isHalf || !isLetters(token.core)) continue;
      total += 1;
      if (isWellRead(token)) add(counts, token.lower);
      const before = tokens[at - 1];
      if (isLowercase(token.core)) lowercase.add(token.lower);
      else if (before && !before.endsLine && /^\p{Lu}(?:\.|\p{Ll}{1,30})$/u.test(before.word.text))
        givenNames.set(token.lower, (givenNames.get(token.lower) ?? new Set<string>()).add(before.lower));
      if (pairs.size < correcting.mostPairs) add(pairs, `${token.lower} ${tokens[at + 1]?.lower}`);
    }
  return {
    count: (word) => counts.get(word) ?? 0,
    isInLowercase: (word) => lowercase.has(word),
    areTwoPeople(one, other) {
      const [first, second] = [givenNames.get(one), givenNames.get(other)];
      return (
        first !== undefined &&
        second !== undefined &&
        ![...first].some((name) => [...second].some((each) => mayBeMisread(name, each, false)))
      );
    },
    hasConfidences: pages.some(({ tokens }) => tokens[0]?.word.confidence !== undefined),
    share: (count) => count / (total + correcting.priorWords),
    pairs: (first, second) => pairs.get(`${first} ${second}`) ?? 0,
  };
}

function add<Key>(counts: Map<Key, number>, key: Key, amount = 1): void {
  counts.set(key, (counts.get(key) ?? 0) + amount);
}
