// Loads the Snowball stemmer and the stop words of a language on first use.

import { createRequire } from 'node:module';
import { settingsByCode } from '#languages/compiled/settings.ts';
import { memoised } from '../memoised.ts';

const load = createRequire(import.meta.url);

/** What `@orama/stemmers` and `@orama/stopwords` call each language. */
const names: ReadonlyMap<string, string> = new Map(
  settingsByCode.flatMap(({ code, search }) => (search.stemmer === undefined ? [] : [[code, search.stemmer]])),
);

const stemmerOf = memoised((language): ((word: string) => string) => {
  if (!names.has(language)) return (word) => word;
  const { stemmer } = load(`@orama/stemmers/${names.get(language)}`);
  return memoised((word): string => (/\p{N}/u.test(word) ? word : stemmer(word)));
});

/** The URL of a language's stemmer as a module that browsers can load. */
export function stemmerModule(language: string): URL | null {
  return names.has(language) ? new URL(import.meta.resolve(`@orama/stemmers/${names.get(language)}`)) : null;
}

export function stopWordsOf(language: string): readonly string[] {
  return names.has(language) ? load(`@orama/stopwords/${names.get(language)}`).stopwords : [];
}

/** Languages with a stemmer. Others are searched unstemmed. */
export const stemmedLanguages: readonly string[] = [...names.keys()];

/** The stem of a folded word; the word itself where the language has none, and for numbers. */
export function stemOf(word: string, language: string): string {
  return stemmerOf(language)(word);
}
