// Says whether some letters are a word of a language, and how common that word is.
//
//   bestyrelsen: listed      Sogneraadet: old spelling      kloak|udvalgets: compound      bostyrolsen: no word
import { settingsByCode } from '#languages/compiled/settings.ts';
import { letterModels } from '../judgement/letter-models.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { phrasesIn, vocabularyOf } from '../languages/vocabulary.ts';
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
  /** Whether it is made of common words, in old or modern spelling. Noise hardly is by chance. */
  isCompound(word: string): boolean;
  /** Whether it is a function word, or a word of the phrases that facts and closures are found by. */
  isKeyword(word: string): boolean;
  /** Whether it is frequent, and written in lowercase too. */
  isCommon(word: string): boolean;
  /** Its estimated share of the running words of minutes. Above zero for any letters. */
  frequency(word: string): number;
}

export const capitalised = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** The vocabulary has no words of two letters, but "no", "ej" and "ja" decide a vote. */
const shortKeywords = perLexicon(({ language: { general, votes, decisions } }) => {
  const words = phrasesIn([votes, decisions]).flatMap(
    (phrase) => phrase.match(/(?<![\p{L}*])\p{L}{2}(?![\p{L}*])/gu) ?? [],
  );
  return new Set([...words, ...general.abbreviations, ...Object.keys(general.numberWords)]);
});

/** It remembers its answers, so it should not outlive a document. */
export function dictionaryOf(lexicon: Lexicon, list: WordList): Dictionary {
  const { code, general, historical } = lexicon.language;
  const functionWords = new Set(general.functionWords);
  const vocabulary = vocabularyOf(lexicon).whole;
  // The lists come from web pages and have no counts, but a common word is there in all three cases.
  const cases = remembered((word) => [word, capitalised(word), word.toUpperCase()].filter((w) => list.has(w)).length);
  const isListed = (word: string): boolean => vocabulary.has(word) || functionWords.has(word) || cases(word) > 0;
  const linking = settingsByCode.find((settings) => settings.code === code)?.search.linkingElements;
  const links = linking ? ['', ...linking] : [];
  const spellings = Object.entries(historical.spellings);
  const forms = (word: string): string[] => [
    word,
    ...spellings.flatMap(([old, today]) => (word.includes(old) ? word.replaceAll(old, today) : [])),
  ];
  const isFormed = remembered((word) => forms(word).some((form) => isBuilt(form, isListed, links, t.longestEnding)));
  const isSurePart = (part: string): boolean =>
    vocabulary.has(part) || cases(part) > (part.length < t.surePart ? 2 : 1);
  const isCompound = remembered((word) => forms(word).some((form) => isBuilt(form, isSurePart, links, 0)));
  return {
    lexicon,
    isListed,
    isWord: (word) => isListed(word) || isFormed(word),
    isCompound,
    isKeyword: (word) => functionWords.has(word) || vocabulary.has(word) || shortKeywords(lexicon).has(word),
    isCommon: (word) => vocabulary.has(word) || cases(word) === frequencies.byCases.length,
    frequency: remembered((word) => {
      if (functionWords.has(word)) return frequencies.functionWord;
      if (vocabulary.has(word)) return frequencies.ofMinutes;
      const asName = frequencies.unlisted * 2 ** -((letterModels.get(code)?.bitsOf(word) ?? 0) * (word.length + 1));
      const asFormed = (): number =>
        isCompound(word) ? frequencies.compound : isFormed(word) ? frequencies.formed : 0;
      const asWord = frequencies.byCases[cases(word) - 1] ?? asFormed();
      return Math.max(frequencies.least, asName + asWord);
    }),
  };
}

/** One part, or several that are joined by `links`. A language without links writes no compounds. */
function isBuilt(
  word: string,
  isPart: (part: string) => boolean,
  links: readonly string[],
  maxEnding: number,
): boolean {
  if (isPart(word)) return true;
  if (links.length === 0) return false;
  const starts = new Set([0]);
  for (const start of starts)
    for (let end = start + t.shortestPart; end <= word.length; end++) {
      if (!isPart(word.slice(start, end))) continue;
      // No list has every inflected form of a long word.
      if (end === word.length || (word.length - end <= maxEnding && end >= t.shortestStem)) return true;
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
