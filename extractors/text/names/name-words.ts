// A language's words around names → books and sets that tell titles, honours and groups from names.
import { nameParticles } from '../../languages/international.ts';
import { perLexicon } from '../../languages/lexicon.ts';
import { mayHoldAny } from '../key-index.ts';
import type { Phrase } from '../one-phrase.ts';
import { findPhrases, type PhraseBook, phraseBook } from '../phrase.ts';
import { holdsAnywhere, type PhraseFilter, phraseFilter } from '../phrase-filter.ts';
import type { WordKeys } from '../word-keys.ts';

export interface NameWords extends NameBooks {
  readonly postNominals: ReadonlySet<string>;
  readonly and: ReadonlySet<string>;
  /** The first signs of the words for "and". */
  readonly andSigns: string;
  readonly none: ReadonlySet<string>;
  readonly functionWords: ReadonlySet<string>;
  readonly abbreviations: ReadonlySet<string>;
}

interface NameBooks {
  /** Forms of address and offices. */
  readonly prefixes: PhraseBook<null>;
  /** Words and short phrases that make a text a title. */
  readonly titles: PhraseBook<null>;
  /** A title or a word that stands in no name. */
  readonly stops: PhraseBook<null>;
  readonly representing: PhraseBook<null>;
  readonly relatives: PhraseBook<null>;
  readonly remarks: PhraseBook<null>;
}

/** The words of a list, with those for most of its pieces: without what a word's key does not tell ("*advokat*"). */
export interface ListWords extends NameWords {
  readonly keyed: NameWords;
  /** Post-nominals with and without their last full stop. */
  readonly honours: ReadonlySet<string>;
  /** Of all these phrases. */
  readonly filter: PhraseFilter;
}

/** Put together once a lexicon. */
export const nameWordsOf = perLexicon((lexicon): ListWords => {
  const { attendance: words, general } = lexicon.language;
  const offices = words.offices.flatMap(([, list]) => list);
  const titles = words.titleWords.flatMap(([, list]) => list);
  const lists = {
    prefixes: [...words.honorifics, ...offices],
    titles: [...titles, ...offices],
    stops: [...titles, ...words.notNames],
    representing: words.representing,
    relatives: words.relatives,
    remarks: words.remarks.flatMap(([, list]) => list),
  };
  const whole = {
    ...booksOf(lists, () => true),
    postNominals: new Set(words.postNominals),
    and: new Set(general.and),
    andSigns: general.and.map((word) => word.charAt(0)).join(''),
    none: new Set(general.none),
    functionWords: new Set(general.functionWords),
    abbreviations: lexicon.abbreviations,
  };
  const filter = phraseFilter(phrasesOf(whole));
  return {
    ...whole,
    keyed: { ...whole, ...booksOf(lists, (phrase) => !filter.anywhere.has(phrase)) },
    honours: new Set(words.postNominals.flatMap((word) => [word, word.replace(/\.$/u, '')])),
    filter,
  };
});

function booksOf(
  lists: Readonly<Record<keyof NameBooks, readonly string[]>>,
  isIn: (phrase: string) => boolean,
): NameBooks {
  const book = (list: readonly string[]) => phraseBook([[null, list.filter(isIn)]]);
  return {
    prefixes: book(lists.prefixes),
    titles: book(lists.titles),
    stops: book(lists.stops),
    representing: book(lists.representing),
    relatives: book(lists.relatives),
    remarks: book(lists.remarks),
  };
}

function phrasesOf(books: NameBooks): Phrase<null>[] {
  const { prefixes, titles, stops, representing, relatives, remarks } = books;
  return [prefixes, titles, stops, representing, relatives, remarks].flatMap(({ phrases }) => phrases);
}

/** The words that a folded text with these keys may hold; null where it holds none, as most names do. */
export function wordsHeld(words: ListWords, keys: WordKeys): NameWords | null {
  if (holdsAnywhere(words.filter, keys)) return words;
  return mayHoldAny(words.filter.index, keys) ? words.keyed : null;
}

/** The end of the last word that cannot be part of a name. "von" and "von der" can, between a given name and a surname. */
export function lastStop({ stops }: NameWords, folded: string, keys: WordKeys): number | null {
  const matches = findPhrases(stops, folded, keys);
  const areParticles = matches.every(({ start, end }) => nameParticles.has(folded.slice(start, end)));
  if (matches.length === 0 || (areParticles && /\S v\p{L}{2}(?: \p{L}{3})? \S{2,40}$/u.test(folded))) return null;
  return Math.max(...matches.map(({ end }) => end));
}
