// The word lists for the catalogue, by language code.
import type { CatalogueWords } from '#extractors/languages/word-lists/catalogue-words.ts';
import { loadLanguages } from '../compiler/folders.ts';

const languages = await loadLanguages();

export const catalogueLists: Readonly<Record<string, CatalogueWords>> = Object.fromEntries(
  languages.map(({ code, catalogue }) => [code, catalogue]),
);

/** Pairs of a genitive's ending and the nominative's. */
export const genitiveEndings: Readonly<Record<string, readonly (readonly [string, string])[]>> = Object.fromEntries(
  languages.map(({ code, wordLists }) => [code, JSON.parse(wordLists.meeting ?? '{}').genitives ?? []]),
);
