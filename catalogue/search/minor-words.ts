// The words of each language that a search for partial matches ignores, or gives little weight.
import { withoutDiacritics } from '#extractors/text/normalisation.ts';
import { wordList } from '../word-lists.ts';
import type { MinorWords } from './partial-rules.ts';
import { stemmedLanguages, stopWordsOf } from './stems.ts';

let lists: Readonly<Record<string, MinorWords>> | undefined;

/** By language code. They are loaded on first use. */
export function minorWords(): Readonly<Record<string, MinorWords>> {
  lists ??= Object.fromEntries(stemmedLanguages.map((language) => [language, minorWordsOf(language)]));
  return lists;
}

function minorWordsOf(language: string): MinorWords {
  const bothSpellings = (words: readonly string[]): string[] => [
    ...new Set([...words, ...words.map((word) => withoutDiacritics(word))]),
  ];
  const questions = wordList('questions', language);
  return {
    ignored: bothSpellings([...stopWordsOf(language), ...questions]),
    questions: bothSpellings(questions),
    common: wordList('common', language),
  };
}
