// Compiles the word lists that distinguish titles, honours and groups from names.
import { nameParticles } from '#extractors/text/international.ts';
import {
  findPhrases,
  hasUnkeyedPhrase,
  listMatcher,
  type PhraseMatcher,
  wholeIn,
} from '#extractors/text/phrases/matcher.ts';
import { PhraseIndex } from '#extractors/text/phrases/phrase-index.ts';
import type { WordKeys } from '#extractors/text/phrases/word-keys.ts';
import { perLexicon } from '../lexicon.ts';

export interface NameWords extends NameMatchers {
  readonly postNominals: ReadonlySet<string>;
  readonly and: ReadonlySet<string>;
  /** The first characters of the words for "and". */
  readonly andInitials: string;
  /** "together with" */
  readonly alongWith: readonly string[];
  readonly from: string;
  readonly neither: readonly string[];
  readonly nor: readonly string[];
  readonly none: ReadonlySet<string>;
  readonly functionWords: ReadonlySet<string>;
  readonly abbreviations: ReadonlySet<string>;
  readonly parties: PhraseMatcher<true>;
  /** "Mr and Mrs" */
  readonly couples: PhraseMatcher<true>;
}

interface NameMatchers {
  /** Forms of address and offices. */
  readonly prefixes: PhraseMatcher<true>;
  /** Words and short phrases that make a text a title. */
  readonly titles: PhraseMatcher<true>;
  /** A title or a word that is never part of a name. */
  readonly stops: PhraseMatcher<true>;
  readonly representing: PhraseMatcher<true>;
  readonly relatives: PhraseMatcher<true>;
  readonly remarks: PhraseMatcher<true>;
}

export interface ListWords extends NameWords {
  /** Without the phrases that require no key ("*advokat*"), which suffices for most texts. */
  readonly keyed: NameWords;
  /** Post-nominals with and without their last full stop. */
  readonly honours: ReadonlySet<string>;
  /** All these phrases, each once. */
  readonly any: PhraseMatcher<true>;
}

export const nameWordsOf = perLexicon((lexicon): ListWords => {
  const { attendance: words, general, presence } = lexicon.language;
  const offices = words.offices.flatMap(([, list]) => list);
  const titles = words.titleWords.flatMap(([, list]) => list);
  const lists = {
    prefixes: [...words.honorifics, ...presence.couples, ...offices],
    titles: [...titles, ...offices],
    stops: [...titles, ...words.notNames],
    representing: words.representing,
    relatives: words.relatives,
    remarks: words.remarks.flatMap(([, list]) => list),
  };
  const matchers = mapLists(lists, listMatcher);
  const whole = {
    ...matchers,
    postNominals: new Set(words.postNominals),
    and: new Set(general.and),
    andInitials: general.and.map((word) => word.charAt(0)).join(''),
    // The short ones have other meanings too.
    alongWith: presence.alongWith.filter((words) => words.length > 4 && !words.includes('(')),
    from: presence.onBehalf[0] ?? '',
    neither: general.neither,
    nor: general.nor,
    none: new Set(general.none),
    functionWords: new Set(general.functionWords),
    abbreviations: lexicon.abbreviations,
    parties: listMatcher([...lexicon.language.details.parties, ...words.parties]),
    couples: listMatcher(presence.couples),
  };
  const all = Object.values(matchers).flatMap(({ phrases }) => phrases);
  const keyed = mapLists(
    matchers,
    ({ phrases }) => new PhraseIndex(phrases.filter(({ requiredKeys }) => requiredKeys.length > 0)),
  );
  return {
    ...whole,
    keyed: { ...whole, ...keyed },
    honours: new Set(words.postNominals.flatMap((word) => [word, word.replace(/\.$/u, '')])),
    any: new PhraseIndex([...new Map(all.map((phrase) => [phrase.phrase, phrase])).values()]),
  };
});

function mapLists<T>(lists: Readonly<Record<keyof NameMatchers, T>>, compile: (list: T) => PhraseMatcher<true>) {
  return {
    prefixes: compile(lists.prefixes),
    titles: compile(lists.titles),
    stops: compile(lists.stops),
    representing: compile(lists.representing),
    relatives: compile(lists.relatives),
    remarks: compile(lists.remarks),
  };
}

/** The word lists to try on a text; null if none can match, as in most names. */
export function applicableWords(words: ListWords, keys: WordKeys): NameWords | null {
  if (hasUnkeyedPhrase(words.any, keys)) return words;
  return words.any.hasKeyedCandidate(keys) ? words.keyed : null;
}

/** The end of the last word that cannot be part of a name. "von" and "von der" can, between a given name and a surname. */
export function lastStop({ stops }: NameWords, folded: string, keys: WordKeys): number | null {
  const matches = findPhrases(stops, folded, keys);
  const areParticles = matches.every(({ start, end }) => nameParticles.has(folded.slice(start, end)));
  if (matches.length === 0 || (areParticles && /\S v\p{L}{2}(?: \p{L}{3})?(?: \S{2,40})?$/u.test(folded))) return null;
  return Math.max(...matches.map(({ end }) => end));
}

/** Whether a folded text is nothing but the name of a party. A few of them are surnames too. */
export function isPartyName(folded: string, { parties }: NameWords): boolean {
  return wholeIn(parties, folded.trim()) !== null;
}
