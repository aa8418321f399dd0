// The catalogue's word lists by language. They are separate from the extraction lexicons, which are slow to load.
import type { CatalogueWords } from '../extractors/languages/catalogue-words.ts';
import { catalogue as da } from '../extractors/languages/da/catalogue.ts';
import { catalogue as de } from '../extractors/languages/de/catalogue.ts';
import { catalogue as en } from '../extractors/languages/en/catalogue.ts';
import { catalogue as es } from '../extractors/languages/es/catalogue.ts';
import { catalogue as fi } from '../extractors/languages/fi/catalogue.ts';
import { catalogue as fr } from '../extractors/languages/fr/catalogue.ts';
import { catalogue as nl } from '../extractors/languages/nl/catalogue.ts';
import { catalogue as no } from '../extractors/languages/no/catalogue.ts';
import { catalogue as pt } from '../extractors/languages/pt/catalogue.ts';
import { catalogue as sv } from '../extractors/languages/sv/catalogue.ts';

const lists: Readonly<Record<string, CatalogueWords>> = { da, de, en, es, fi, fr, nl, no, pt, sv };

/** One list of a language, or of all languages. */
export function wordList(name: keyof CatalogueWords, language?: string): string[] {
  const chosen = language === undefined ? Object.values(lists) : [lists[language]];
  return chosen.flatMap((words) => words?.[name].match(/\S+/g) ?? []);
}
