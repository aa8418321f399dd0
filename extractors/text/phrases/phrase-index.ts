// An inverted index from word keys to the phrases that a text may contain.
import { IntegerIndex } from '../integer-index.ts';
import type { RequiredKeys } from './phrase-keys.ts';
import { hasKey, keyNumber, keysAt, type WordKeys, wordKeys } from './word-keys.ts';

/** A phrase, or anything that is built from phrases. See phrase-keys.ts. */
export interface Indexed {
  readonly requiredKeys: RequiredKeys;
  readonly openingKeys?: readonly string[] | null;
}

/** Positions in the list of phrases, ascending. */
type Positions = readonly number[];

interface Table {
  /** Gives the index of a key's `postings`. */
  readonly keys: IntegerIndex;
  readonly postings: readonly Positions[];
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
  /** The last search that tried each phrase: a text repeats its words, and may have several keys of one phrase. */
  readonly #tried: number[];
  #unkeyed: readonly T[] | null = null;
  #openings: { readonly table: Table; readonly unknown: PhraseIndex<Indexed & { position: number }> } | null = null;
  #searches = 0;

  constructor(phrases: readonly T[]) {
    this.phrases = phrases;
    this.#further = phrases.map(() => undefined);
    this.#tried = phrases.map(() => 0);
  }

  /** The phrases whose required keys the text has. */
  candidates(keys: WordKeys): readonly T[] {
    const found = this.#search(keys, false);
    if (!found) return this.unkeyed();
    for (const position of this.#table().unkeyed) insertInOrder(found, position);
    return this.#at(found);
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
    this.#unkeyed ??= this.#at(this.#table().unkeyed);
    return this.#unkeyed;
  }

  /** The phrases that may start at an offset that no word precedes. */
  candidatesAt(folded: string, at: number): readonly T[] {
    const { table, unknown } = this.#openingTable();
    const found: number[] = [];
    for (const key of keysAt(folded, at)) for (const position of postingsOf(table, key)) insertInOrder(found, position);
    if (table.unkeyed.length > 0)
      for (const { position } of unknown.candidates(wordKeys(folded))) insertInOrder(found, position);
    return this.#at(found);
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
    const { keys, postings } = this.#table();
    const { list, from, to } = text;
    const search = ++this.#searches;
    let found: number[] | null = null;
    const end = 2 * to;
    for (let at = keys.nextIn(list, 2 * from, end); at < end; at = keys.nextIn(list, at + 1, end)) {
      for (const position of postings[keys.indexOf(list[at] ?? 0)] ?? none) {
        if (this.#tried[position] === search) continue;
        this.#tried[position] = search;
        if (!this.#hasFurtherKeys(position, text)) continue;
        found ??= [];
        insertInOrder(found, position);
        if (stopAtFirst) return found;
      }
    }
    return found;
  }

  #hasFurtherKeys(position: number, text: WordKeys): boolean {
    this.#further[position] ??= this.phrases[position]?.requiredKeys.slice(1).map((keys) => keys.map(keyNumber));
    for (const keys of this.#further[position] ?? none) if (!hasAnyKey(text, keys)) return false;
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

function hasAnyKey(text: WordKeys, keys: readonly number[]): boolean {
  for (const key of keys) if (hasKey(text, key)) return true;
  return false;
}

/** Keeps the positions ascending and distinct. They are few, so this is faster than `sort`. */
function insertInOrder(positions: number[], position: number): void {
  if (positions.includes(position)) return;
  let at = positions.length;
  for (; at > 0 && (positions[at - 1] ?? 0) > position; at--) positions[at] = positions[at - 1] ?? 0;
  positions[at] = position;
}

function postingsOf({ keys, postings }: Table, key: number): Positions {
  const index = keys.indexOf(key);
  return index < 0 ? none : (postings[index] ?? none);
}

function tableOf(keysOfPhrases: readonly (readonly string[] | null | undefined)[]): Table {
  const byKey = new Map<number, number[]>();
  const unkeyed: number[] = [];
  keysOfPhrases.forEach((keys, position) => {
    if (!keys) unkeyed.push(position);
    for (const written of keys ?? none) {
      const key = keyNumber(written);
      const positions = byKey.get(key);
      if (positions) positions.push(position);
      else byKey.set(key, [position]);
    }
  });
  return { keys: new IntegerIndex([...byKey.keys()]), postings: [...byKey.values()], unkeyed };
}
