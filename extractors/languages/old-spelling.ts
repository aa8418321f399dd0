// Modernises the spelling of folded text for phrase matching. Offsets are preserved, and values stay as printed.
//
//   blev afslaaet   →   "blev afslået "        Gemeinderath   →   "gemeinderat "        l964   →   1964

import { fold, padding } from '../text/folding.ts';
import type { Lexicon } from './lexicon.ts';
import { type Vocabulary, vocabularyOf } from './vocabulary.ts';
import type { HistoricalWords } from './word-lists/historical-words.ts';

/** Characters at the start of a document that show its age. */
const sample = 3000;
/** Letters. A shorter stem of the vocabulary begins many names by chance. */
const minStem = 5;
/** More combinations of spelling rules than a real word has. */
const maxVariants = 32;

/** Many typewriters had no keys for 1 and 0: `l4`, `l96O`. */
const typedNumber =
  /(?<![^\s(/$-])(?:l[\dlo]{0,2}\d[lo]?|\d[\dlo]{2}[lo]|19[lo]\d|\dl(?=\.|,|[a-z]{2} ))(?!\d|[a-z]{3})/gu;

/** Leaves modern documents unchanged. */
export function withModernSpelling(printed: string, lexicon: Lexicon): string {
  const folded = /\bl9[\dlo]{2}\b/u.test(printed.slice(0, sample))
    ? printed.replace(typedNumber, (number) => number.replaceAll('l', '1').replaceAll('o', '0'))
    : printed;
  const { historical } = lexicon.language;
  if (!isOld(folded.slice(0, sample), historical)) return folded;
  const vocabulary = vocabularyOf(lexicon);
  const known = new Map(Object.entries(historical.words));
  return folded.replace(/\p{L}{2,40}/gu, (word) => {
    const modern = known.getOrInsertComputed(word, () => modernForm(word, historical, vocabulary));
    return modern.padEnd(word.length, padding);
  });
}

/** True if the start of a document, as printed, has several words in the old spelling. */
export function hasOldSpelling(printed: string, { language }: Lexicon): boolean {
  const words = fold(printed.slice(0, sample)).split(' ');
  return words.filter((word) => language.historical.markers.includes(word)).length > 1;
}

/** The same, or true if it mostly names years in which the old spelling was common. */
export function isOldText(printed: string, { language }: Lexicon): boolean {
  return isOld(fold(printed.slice(0, sample)), language.historical);
}

function isOld(opening: string, { until, markers }: HistoricalWords): boolean {
  if (markers.some((marker) => opening.includes(` ${marker} `))) return true;
  const years = (opening.match(/\b(?:1[6-9]|20)\d{2}\b/gu) ?? []).map(Number);
  return years.length > 0 && 2 * years.filter((year) => year <= until).length >= years.length;
}

function modernForm(word: string, { spellings }: HistoricalWords, { whole, open, endings }: Vocabulary): string {
  const variants = [word];
  for (const [old, modern] of Object.entries(spellings)) {
    if (word.includes(old) && variants.length < maxVariants)
      variants.push(...variants.flatMap((form) => [form.replaceAll(old, modern), form.replace(old, modern)]));
  }
  if (variants.length === 1) return word;
  const hasStem = (form: string): boolean =>
    [...form].some((_, i) => i + 1 >= minStem && open.has(form.slice(0, i + 1)));
  // An ending may be followed by an article and a genitive: `sogne|råd|ets`.
  const hasEnding = (form: string): boolean =>
    endings.some((ending) => form.slice(-ending.length - 3).includes(ending));
  return variants.find((form) => whole.has(form)) ?? variants.find(hasStem) ?? variants.find(hasEnding) ?? word;
}
