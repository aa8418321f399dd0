// A phrase of the language files → where it stands in a text; its search is made when first asked for.
import { type Needs, needsOf } from './anchors.ts';
import { padding } from './folding.ts';
import { PatternSearch } from './pattern-search.ts';
import type { PhrasePlace, PhraseSearch } from './phrase-search.ts';
import { plainPhrase } from './plain-phrase.ts';
import type { WordKeys } from './word-keys.ts';

/** One phrase with what it stands for. A class, as its methods are called a thousand times a page. */
export class Phrase<T> {
  readonly meaning: T;
  readonly phrase: string;
  /** See anchors.ts. */
  readonly needs: Needs;
  #search: PhraseSearch | null = null;

  constructor(meaning: T, phrase: string) {
    this.meaning = meaning;
    this.phrase = phrase;
    this.needs = needsOf(phrase);
  }

  /** Its places in a folded text, in order, none over another; a phrase may also stand for nothing. */
  places(folded: string, keys?: WordKeys): readonly PhrasePlace[] {
    const search = this.#made();
    let place = search.next(folded, 0, keys);
    if (!place) return noPlaces;
    const places: PhrasePlace[] = [];
    while (place) {
      places.push(folded[place.end] === padding ? { ...place, end: afterPadding(folded, place.end) } : place);
      place = search.next(folded, Math.max(place.end, place.start + 1), keys);
    }
    return places;
  }

  /** True where it stands in a folded text. */
  isIn(folded: string, keys?: WordKeys): boolean {
    return this.#made().next(folded, 0, keys) !== null;
  }

  /** See `PhraseSearch`. */
  endAt(folded: string, at: number): number {
    const end = this.#made().endAt(folded, at);
    return end < 0 ? end : afterPadding(folded, end);
  }

  /** See `PhraseSearch`. */
  isWhole(folded: string, keys?: WordKeys): boolean {
    return this.#made().isWhole(folded.endsWith(padding) ? folded.trimEnd() : folded, keys);
  }

  #made(): PhraseSearch {
    this.#search ??= plainPhrase(this.phrase) ?? new PatternSearch(this.phrase);
    return this.#search;
  }
}

/** A match covers the whole printed word, even if its modern spelling is shorter. */
function afterPadding(folded: string, end: number): number {
  return folded[end] === padding ? afterPadding(folded, end + 1) : end;
}

const noPlaces: readonly PhrasePlace[] = [];
