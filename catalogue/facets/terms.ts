// Reduces text to its content words, for keywords and similar items.
import { memoised } from '../memoised.ts';
import { foldWord } from '../search/folding.ts';
import { stemmedLanguages, stemOf, stopWordsOf } from '../search/stems.ts';
import { tokenReader } from '../token-reader.ts';
import { wordList } from '../word-lists.ts';

export interface Term {
  /** As printed, in lowercase. */
  readonly word: string;
  readonly stem: string;
}

/** A title word counts as this many words of the text. */
const titleWeight = 3;

/** Web and e-mail addresses are matched whole, so that their parts do not become words. */
const token = /(?:https?:|www\.|@)\S{1,300}|[\p{L}\p{N}][\p{L}\p{N}\p{M}]{0,99}(?:@\S{1,100}|['’]t\b)?/gu;
const contentWord = /^[\p{L}\p{M}]{3,40}$/u;

const termReader = memoised((language) => {
  const fold = (word: string): string => foldWord(word, language);
  const common = wordList('common', language).map(fold);
  const words = new Set([...stopWordsOf(language), ...calendarWords(language)].map(fold));
  const stems = new Set(common.flatMap((word) => [word, stemOf(word, language)]));
  return tokenReader(token, (printed): Term | null => {
    if (!contentWord.test(printed)) return null;
    const folded = fold(printed);
    const stem = stemOf(folded, language);
    return words.has(folded) || stems.has(stem) ? null : { word: printed.toLowerCase(), stem };
  });
});

/** Names of the months and weekdays. The first days of a year's months fall on all seven. */
function calendarWords(language: string): string[] {
  if (!stemmedLanguages.includes(language)) return [];
  const format = new Intl.DateTimeFormat(language, { dateStyle: 'full', timeZone: 'UTC' });
  const dates = Array.from({ length: 12 }, (_, month) => format.format(Date.UTC(2024, month)));
  return dates.join(' ').match(token) ?? [];
}

export function termsOf(text: string, language: string): Term[] {
  return termReader(language)(text).filter((term) => term !== null);
}

/** The share of the shorter text's terms that the other text has too. */
export function sharedTerms(text: string, other: string, language: string): number {
  const stemsOf = (words: string): Set<string> => new Set(termsOf(words, language).map(({ stem }) => stem));
  const [own, others] = [stemsOf(text), stemsOf(other)];
  return own.intersection(others).size / (Math.min(own.size, others.size) || 1);
}

/** The terms of an item, with those of the title repeated for weight. */
export function itemTerms(title: string, text: string, language: string): Term[] {
  return termsOf(`${title}\n`.repeat(titleWeight) + text, language);
}
