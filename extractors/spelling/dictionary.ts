// Says whether some letters are a word of a language, and how common that word is.
//
//   bestyrelsen: listed      Sogneraadet: old spelling      kloak|udvalgets: compound      bostyrolsen: no word
import { settingsByCode } from '../../languages/compiled/settings.ts';
import { letterModels } from '../judgement/letter-models.ts';
import type { Lexicon } from '../languages/lexicon.ts';
import { vocabularyOf } from '../languages/vocabulary.ts';
import { frequencies, wordShapes as t } from './thresholds.ts';

/** The words of a language. Case matters. */
export interface WordList {
  has(word: string): boolean;
}

/** Given the two letters of a language; null if it has no list. */
export type WordLists = (code: string) => WordList | null;

/** Words are given in lowercase. */
export interface Dictionary {
  readonly lexicon: Lexicon;
  /** Whether the list has the word as it is. */
  isListed(word: string): boolean;
  /** Also true for an old spelling, a compound or an inflected form of listed words. */
  isWord(word: string): boolean;
  /** Its estimated share of the running words of minutes. Above zero for any letters. */
  frequency(word: string): number;
}

export const capitalised = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** It remembers its answers, so it should not outlive a document. */
export function dictionaryOf(lexicon: Lexicon, list: WordList): Dictionary {
  const { code, general, historical } = lexicon.language;
  const functionWords = new Set(general.functionWords);
  const vocabulary = vocabularyOf(lexicon).whole;
  // The lists come from web pages and have no counts, but a common word is there in all three cases.
  const cases = remembered((word) => [word, capitalised(word), word.toUpperCase()].filter((w) => list.has(w)).length);
  const spellings = Object.entries(historical.spellings);
  const modern = (word: string): string[] =>
    spellings.flatMap(([old, today]) => (word.includes(old) ? word.replaceAll(old, today) : []));
  const isListed = (word: string): boolean => cases(word) > 0 || vocabulary.has(word) || functionWords.has(word);
  const linking = settingsByCode.find((settings) => settings.code === code)?.search.linkingElements;
  const links = linking ? ['', ...linking] : [];
  const isFormed = remembered((word) => [word, ...modern(word)].some((form) => isBuilt(form, isListed, links)));
  return {
    lexicon,
    isListed,
    isWord: (word) => isListed(word) || isFormed(word),
    frequency: remembered((word) => {
      const asName = frequencies.unlisted * 2 ** -((letterModels.get(code)?.bitsOf(word) ?? 0) * (word.length + 1));
      if (functionWords.has(word)) return frequencies.functionWord;
      if (vocabulary.has(word)) return frequencies.ofMinutes;
      return asName + (frequencies.byCases[cases(word) - 1] ?? (isFormed(word) ? frequencies.formed : 0));
    }),
  };
}

/** Listed words, joined by one of `links`. A language without links writes no compounds. */
function isBuilt(word: string, isListed: (word: string) => boolean, links: readonly string[]): boolean {
  if (isListed(word)) return true;
  if (links.length === 0) return false;
  const starts = new Set([0]);
  for (const start of starts)
    for (let end = start + t.shortestPart; end <= word.length; end++) {
      if (!isListed(word.slice(start, end))) continue;
      const rest = word.length - end;
      // No list has every inflected form of a long word.
      if (rest === 0 || (rest <= t.longestEnding && end >= t.shortestStem)) return true;
      for (const link of links) if (word.startsWith(link, end)) starts.add(end + link.length);
    }
  return false;
}

export function remembered<Value>(compute: (word: string) => Value): (word: string) => Value {
  const known = new Map<string, Value>();
  return (word) => {
    const value = known.get(word) ?? compute(word);
    if (known.size >= t.rememberedWords) known.clear();
    known.set(word, value);
    return value;
  };
}
