// The lexicons of all languages. A file of word lists is parsed when it is first read.
import { settingsByRank } from '#languages/compiled/settings.ts';
import { wordListJson } from '#languages/compiled/word-lists.ts';
import type { Language } from './language.ts';
import { type Lexicon, lexiconOf } from './lexicon.ts';

function languageOf(code: string, name: string): Language {
  const language = { code, name };
  for (const [file, json] of Object.entries(wordListJson[code] ?? {})) {
    let lists: unknown;
    Object.defineProperty(language, file, { enumerable: true, get: () => (lists ??= JSON.parse(json)) });
  }
  // The compiler has checked the files against the schema.
  return language as Language;
}

/** In the order in which ties of detection are broken. */
export const lexicons: readonly Lexicon[] = settingsByRank.map(({ code, name }) => lexiconOf(languageOf(code, name)));

const english = lexicons.find(({ language }) => language.code === 'en');
if (english === undefined) throw new Error('The folder languages/en is missing.');

/** For a text whose language is not detected. */
export const fallbackLexicon: Lexicon = english;

export const lexiconFor = (code: string): Lexicon =>
  lexicons.find(({ language }) => language.code === code) ?? fallbackLexicon;
