// An inverted index from word keys to the phrases that a text may contain.
import type { RequiredKeys } from './phrase-keys.ts';
import { hasKey, KeySet, keyNumber, keysAt, type WordKeys, wordKeys } from './word-keys.ts';

/** A phrase, or anything that is built from phrases. See phrase-keys.ts. */
export interface Indexed {
  readonly requiredKeys: RequiredKeys;
  readonly openingKeys?: readonly string[] | null;
}

/** Positions in the list of phrases, ascending. */
type Positions = readonly number[];

interface Postings {
  readonly positions: number[];
  /** The last search that visited them: a long text repeats its words. */
  search: number;
}

interface Table {
  readonly byKey: ReadonlyMap<number, Postings>;
  readonly keys: KeySet;
  /** The phrases without keys. */
  readonly unkeyed: Positions;
}

const none: readonly never[] = [];

/** Candidates are returned in the order of `phrases`. The tables are built on first use. */
export class PhraseIndex<T extends Indexed = Indexed> {
  readonly phrases: readonly T[];
  #byRarest: Table | null = null;
  /** The other required keys of each phrase. */
  readonly #further: ((readonly number[])[] | undefined)[];
  #openings: { readonly table: Table; readonly unknown: PhraseIndex<Indexed & { position: number }> } | null = null;
  #searches = 0;

  constructor(phrases: readonly T[]) {
    this.phrases = phrases;
    this.#further = phrases.map(() => undefined);
  }

  /** The phrases whose required keys the text has. */
  candidates(keys: WordKeys): readonly T[] {
    const { unkeyed } = this.#table();
    const found = this.#search(keys, false);
    if (!found) return this.#at(unkeyed);
    found.push(...unkeyed);
    return this.#at(found.length > 1 ? found.sort((a, b) => a - b) : found);
  }

  hasCandidate(keys: WordKeys): boolean {
    return this.#table().unkeyed.length > 0 || this.hasKeyedCandidate(keys);
  }

  /** Ignores the phrases that require no key. */
  hasKeyedCandidate(keys: WordKeys): boolean {
    return this.#search(keys, true) !== null;
  }

  /** The phrases that require no key, such as `*advokat*`. They are candidates in every text. */
  unkeyed(): readonly T[] {
    return this.#at(this.#table().unkeyed);
  }

  /** The phrases that may start at an offset that no word precedes. */
  candidatesAt(folded: string, at: number): readonly T[] {
    const { table, unknown } = this.#openingTable();
    const found: number[] = [];
    for (const key of keysAt(folded, at)) found.push(...(table.byKey.get(key)?.positions ?? none));
    if (table.unkeyed.length > 0) for (const { position } of unknown.candidates(wordKeys(folded))) found.push(position);
    return this.#at(found.length > 1 ? [...new Set(found)].sort((a, b) => a - b) : found);
  }

  #openingTable() {
    if (this.#openings) return this.#openings;
    const table = tableOf(this.phrases.map(({ openingKeys }) => openingKeys));
    const unknown = table.unkeyed.map((position) => ({
      position,
      requiredKeys: this.phrases[position]?.requiredKeys ?? none,
    }));
    this.#openings = { table, unknown: new PhraseIndex(unknown) };
    return this.#openings;
  }

  #table(): Table {
    this.#byRarest ??= tableOf(this.phrases.map(({ requiredKeys }) => requiredKeys[0]));
    return this.#byRarest;
  }

  #search(text: WordKeys, stopAtFirst: boolean): number[] | null {
    const { byKey, keys } = this.#table();
    this.#searches = (this.#searches + 1) | 0;
    let found: number[] | null = null;
    for (let at = 2 * text.from; at < 2 * text.to; at++) {
      const key = text.list[at] ?? 0;
      const postings = key !== 0 && keys.has(key) ? byKey.get(key) : undefined;
      if (!postings || postings.search === this.#searches) continue;
      postings.search = this.#searches;
      for (const position of postings.positions) {
        if (found?.includes(position) || !this.#hasFurtherKeys(position, text)) continue;
        found ??= [];
        found.push(position);
        if (stopAtFirst) return found;
      }
    }
    return found;
  }

  #hasFurtherKeys(position: number, text: WordKeys): boolean {
    this.#further[position] ??= this.phrases[position]?.requiredKeys.slice(1).map((keys) => keys.map(keyNumber));
    for (const keys of this.#further[position] ?? none) if (!keys.some((key) => hasKey(text, key))) return false;
    return true;
  }

  #at(positions: Positions): readonly T[] {
    if (positions.length === 0) return none;
    const found: T[] = [];
    for (const position of positions) {
      const phrase = this.phrases[position];
      if (phrase) found.push(phrase);
    }
    return found;
  }
}

function tableOf(keysOfPhrases: readonly (readonly string[] | null | undefined)[]): Table {
  const byKey = new Map<number, Postings>();
  const unkeyed: number[] = [];
  keysOfPhrases.forEach((keys, position) => {
    if (!keys) unkeyed.push(position);
    for (const key of keys?.map(keyNumber) ?? none) {
      const postings = byKey.get(key);
      if (postings) postings.positions.push(position);
      else byKey.set(key, { positions: [position], search: 0 });
    }
  });
  return { byKey, keys: new KeySet(byKey.keys()), unkeyed };
}
