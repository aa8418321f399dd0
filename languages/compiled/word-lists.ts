// The word lists for extraction as JSON texts, by language code and file.
import { loadLanguages } from '../compiler/folders.ts';

export const wordListJson: Readonly<Record<string, Readonly<Record<string, string>>>> = Object.fromEntries(
  (await loadLanguages()).map(({ code, wordLists }) => [code, wordLists]),
);
