// Finds one phrase in folded text.
import { padding } from '../folding.ts';
import { backtrackingSearch } from './backtracking-search.ts';
import { literalSearch } from './literal-search.ts';
import { openingKeysOf, type RequiredKeys, requiredKeysOf } from './phrase-keys.ts';
import { RegExpSearch } from './regexp-search.ts';
import type { Found, PhraseSearch } from './search.ts';
import type { WordKeys } from './word-keys.ts';

export interface PhraseMatch<T> extends Found {
  readonly meaning: T;
  readonly phrase: string;
}

/** Each part is undefined until its first use. */
interface Compiled {
  requiredKeys: RequiredKeys | undefined;
  openingKeys: readonly string[] | null | undefined;
  search: PhraseSearch | undefined;
}

/** A phrase of the word lists is in three matchers on average, which share its compiled form. */
const compiledPhrases = new Map<string, Compiled>();

function compiledOf(phrase: string): Compiled {
  const known = compiledPhrases.get(phrase);
  if (known) return known;
  const compiled = {
    requiredKeys: undefined,
    openingKeys: undefined,
    search: undefined,
  };
  compiledPhrases.set(phrase, compiled);
  return compiled;
}

const noMatches: readonly never[] = [];

/** Everything is compiled on first use, as a document needs few of a language's phrases. `keys` are those of `folded`. */
export class Phrase<T> {
  readonly meaning: T;
  readonly phrase: string;
  readonly #cache: Compiled;

  constructor(meaning: T, phrase: string) {
    this.meaning = meaning;
    this.phrase = phrase;
    this.#cache = compiledOf(phrase);
  }

  get requiredKeys(): RequiredKeys {
    this.#cache.requiredKeys ??= requiredKeysOf(this.phrase);
    return this.#cache.requiredKeys;
  }

  get openingKeys(): readonly string[] | null {
    if (this.#cache.openingKeys === undefined) this.#cache.openingKeys = openingKeysOf(this.phrase);
    return this.#cache.openingKeys;
  }

  /** All matches, in order and without overlaps. A phrase with only optional parts has empty matches. */
  matches(folded: string, keys?: WordKeys): readonly PhraseMatch<T>[] {
    const { meaning, phrase } = this;
    const search = this.#search();
    let found = search.next(folded, 0, keys);
    if (!found) return noMatches;
    const matches: PhraseMatch<T>[] = [];
    while (found) {
      const { start, end, slots }: Found = found;
      matches.push({ meaning, phrase, start, end: afterPadding(folded, end), slots });
      found = search.next(folded, Math.max(end, start + 1), keys);
    }
    return matches;
  }

  isIn(folded: string, keys?: WordKeys): boolean {
    return this.#search().next(folded, 0, keys) !== null;
  }

  /** The end of the match that starts at an offset, or -1. */
  endAt(folded: string, at: number): number {
    return afterPadding(folded, this.#search().endAt(folded, at));
  }

  isWhole(padded: string, keys?: WordKeys): boolean {
    return this.#search().isWhole(padded.endsWith(padding) ? padded.trimEnd() : padded, keys);
  }

  #search(): PhraseSearch {
    const { phrase } = this;
    this.#cache.search ??= literalSearch(phrase) ?? backtrackingSearch(phrase) ?? new RegExpSearch(phrase);
    return this.#cache.search;
  }
}

/** A match covers the whole printed word, even if its modern spelling is shorter. */
function afterPadding(folded: string, end: number): number {
  return end >= 0 && folded[end] === padding ? afterPadding(folded, end + 1) : end;
}
