// Tokenises text and folds case and diacritics by language.

import type { LanguageSettings } from '#extractors/languages/settings.ts';
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import { settingsByRank } from '#languages/compiled/settings.ts';
import { memoised } from '../memoised.ts';
import { tokenReader } from '../token-reader.ts';

type Folding = NonNullable<LanguageSettings['search']['folding']>;

/** Letters that have no canonical Unicode decomposition. */
const everywhere: Readonly<Record<string, string>> = {
  ø: 'o',
  æ: 'ae',
  œ: 'oe',
  ß: 'ss',
  ð: 'd',
  þ: 'th',
  ł: 'l',
  đ: 'd',
  ı: 'i',
  ...Object.fromEntries(Array.from('ﬀﬁﬂﬃﬄﬅﬆĳſ²³₂', (letter) => [letter, letter.normalize('NFKC')])),
};

const byLanguage: Readonly<Record<string, Folding>> = Object.fromEntries(
  settingsByRank.flatMap(({ code, search }) => (search.folding ? [[code, search.folding]] : [])),
);

const plain: Folding = { letters: {}, digraphs: {} };

/** Conventional ASCII transliterations, as used in addresses and older systems. */
const spelledOut: Readonly<Record<string, string>> = { å: 'aa', ø: 'oe', ö: 'oe', ä: 'ae', ü: 'ue' };

/** Words are truncated to this many characters. */
const longestWord = 64;

/** Languages with distinct folding. The last is the default. */
export const foldingLanguages = [...Object.keys(byLanguage), 'und'] as const;

/** Folds a word for the index: `Sønderbæk`, `Soenderbaek` → sonderbaek in Danish. */
export function foldWord(word: string, language: string): string {
  const { letters, digraphs } = byLanguage[language] ?? plain;
  const lower = word.slice(0, longestWord).normalize('NFC').toLowerCase();
  const replaced = Array.from(lower, (letter) => letters[letter] ?? everywhere[letter] ?? letter).join('');
  const bare = withoutDiacritics(replaced);
  return bare.replaceAll(/aa|ae|oe|ue/g, (pair) => digraphs[pair] ?? pair);
}

/**
 * All foldings under which a searched word may occur in texts of a language. A text of a language without
 * digraphs may contain the name `Soender` or `Sønder`, whichever of them was searched for.
 */
export function foldingsFor(word: string, language: string): ReadonlySet<string> {
  if (language in byLanguage) return new Set([foldWord(word, language)]);
  const lower = word.slice(0, longestWord).normalize('NFC').toLowerCase();
  const spelled = Array.from(lower, (letter) => spelledOut[letter] ?? letter).join('');
  return new Set([foldWord(word, 'und'), foldWord(spelled, 'und'), foldWord(word, 'da'), foldWord(word, 'de')]);
}

export interface Token {
  /** As it is indexed. */
  readonly word: string;
  /** UTF-16 offsets into the text. */
  readonly start: number;
  readonly end: number;
}

/** Languages that group thousands with a space. Elsewhere `12 345` is usually two numbers. */
const spaceGrouping: ReadonlySet<string> = new Set(
  settingsByRank.filter(({ search }) => search.groupsDigitsWithSpaces).map(({ code }) => code),
);

/** A number with grouped thousands (`250.000`, but not the end of `05.04.123`), or a word. */
const tokenPattern = (separators: string): RegExp =>
  new RegExp(
    String.raw`(?<!\d[.,])[1-9]\d{0,2}([${separators}])\d{3}(?:\1\d{3}){0,4}(?!\d)|[\p{L}\p{N}][\p{L}\p{N}\p{M}]*`,
    'gu',
  );
const groupSeparators = ".,'’\u00a0\u2009\u202f";
const tokenWithoutSpaces = tokenPattern(groupSeparators);
const tokenWithSpaces = tokenPattern(`${groupSeparators} `);

const patternOf = (language: string): RegExp => (spaceGrouping.has(language) ? tokenWithSpaces : tokenWithoutSpaces);

/** The tokens and foldings as plain data, for the search page of a site. */
export const foldingRules: object = {
  token: tokenWithoutSpaces.source,
  typedToken: tokenWithSpaces.source,
  spaceGrouping: [...spaceGrouping],
  longestWord,
  foldings: Object.fromEntries(
    Object.entries({ ...byLanguage, und: plain, spelledOut: { ...plain, letters: spelledOut } }).map(
      ([name, { letters, digraphs }]) => [name, { letters: { ...everywhere, ...letters }, digraphs }],
    ),
  ),
};

const separator = new RegExp(`[${groupSeparators} ]`, 'g');
const ungrouped = (token: string): string => token.replace(separator, '');

const folderOf = memoised((language) => memoised((token) => foldWord(ungrouped(token), language)));

/** The folded words of a text, in order, with their offsets. */
export function tokensOf(text: string, language: string): Token[] {
  const fold = folderOf(language);
  return Array.from(text.matchAll(patternOf(language)), ({ 0: token, index }) => ({
    word: fold(token),
    start: index,
    end: index + token.length,
  }));
}

/** The words of a query, not yet folded because its language is unknown. */
export function typedWords(text: string): string[] {
  return (text.match(tokenWithSpaces) ?? []).map(ungrouped);
}

/** Returns a function that converts each word of a text, given as printed and folded. The results are cached. */
export function wordReader<Value>(
  language: string,
  convert: (printed: string, word: string) => Value,
): (text: string) => Value[] {
  return tokenReader(patternOf(language), (token) => convert(token, folderOf(language)(token)));
}

const wordsIn = memoised((language) => wordReader(language, (_, word) => word));

/** The words alone. */
export function wordsOf(text: string, language: string): string[] {
  return wordsIn(language)(text);
}
