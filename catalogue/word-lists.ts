// The catalogue's word lists by language. They are separate from the extraction lexicons, which are slow to load.
import type { CatalogueWords } from '#extractors/languages/word-lists/catalogue-words.ts';
import { catalogueLists } from '#languages/compiled/catalogue.ts';

/** One list of a language, or of all languages. */
export function wordList(name: keyof CatalogueWords, language?: string): string[] {
  const chosen = language === undefined ? Object.values(catalogueLists) : [catalogueLists[language]];
  return chosen.flatMap((words) => words?.[name] ?? []);
}
