// Remembers what large matchers found in recent sentences. The rules, the resolver and the assembler each read the
// same sentences, so about half of all searches repeat an earlier one.
import type { PhraseIndex } from './phrase-index.ts';
import { type WordKeys, wordKeys } from './word-keys.ts';

/** With fewer phrases, a search costs about as much as a lookup. */
const minPhrases = 40;

/** Characters of the longest text that is remembered. */
const maxLength = 1000;

/** When there are this many results, all are forgotten. */
const maxResults = 30_000;

export class RecentSearches {
  readonly #results = new Map<PhraseIndex, Map<string, unknown>>();
  #count = 0;

  /** Every call on one instance must pass the same `search`, which never returns undefined. */
  resultOf<Matcher extends PhraseIndex, Result>(
    search: (matcher: Matcher, folded: string, keys: WordKeys) => Result,
    matcher: Matcher,
    folded: string,
    keys?: WordKeys,
  ): Result {
    // The keys of another text may rule out other phrases.
    if (matcher.phrases.length < minPhrases || folded.length > maxLength || (keys && keys.folded !== folded))
      return search(matcher, folded, keys ?? wordKeys(folded));
    const results = this.#results.get(matcher) ?? new Map<string, unknown>();
    const known = results.get(folded);
    if (known !== undefined) return known as Result;
    const result = search(matcher, folded, keys ?? wordKeys(folded));
    if (results.size === 0) this.#results.set(matcher, results);
    results.set(folded, result);
    if (++this.#count === maxResults) {
      this.#results.clear();
      this.#count = 0;
    }
    return result;
  }
}
