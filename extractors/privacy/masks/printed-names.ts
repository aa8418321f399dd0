// Finds what looks like the name of a person in a sentence, without knowing who is meant.
import { overlap } from '#extractors/annotations/spans.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles } from '#extractors/text/international.ts';
import { findPhrases, hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { privacyMatchers } from './privacy-matchers.ts';

export interface PrintedName extends Span {
  /** It follows a form of address, or a word such as "tenant". */
  readonly isAddressed: boolean;
  /** It has a word such as "Farm", or follows one such as "in". */
  readonly isPlace: boolean;
}

/** More capitalised words in a row are a heading or an institution. */
const maxNameWords = 4;

const capitalised = String.raw`\p{Lu}(?:\.|[\p{L}\p{M}'’-]{0,40})`;
const particle = [...nameParticles]
  .filter(({ length }) => length > 1)
  .map(RegExp.escape)
  .join('|');
const capitalisedRun = new RegExp(
  String.raw`(?<![\p{L}\p{M}\d'’-])${capitalised}(?: (?:(?:${particle}) ){0,2}${capitalised}){0,12}`,
  'gu',
);

/** Two capitalised words or more, or one after a form of address. Titles and the words of institutions are no part of a name. */
export function namesIn(text: string, sentence: Span, lexicon: Lexicon): PrintedName[] {
  const { subjects, honorifics, residents, placeWords, beforePlaces } = privacyMatchers(lexicon);
  const { prefixes, stops, functionWords } = nameWordsOf(lexicon);
  const printed = sliceOf(text, sentence);
  const folded = fold(printed);
  const titles = [prefixes, residents, subjects].flatMap((each) => findPhrases<unknown>(each, folded));
  const addressed = [honorifics, residents].flatMap((each) => findPhrases(each, folded));
  const blanked = printed.replaceAll(/[\p{L}\p{M}'’-]{1,60}/gu, (word, start: number) => {
    const isTitle = titles.some((title) => overlap(title, { start, end: start + word.length }) > 0);
    const isCommon = /^\p{Lu}./u.test(word) && functionWords.has(word.toLowerCase());
    // The article of "A Vereadora", which has no full stop as an initial has.
    const isArticle = start === 0 && word.length === 1 && printed.charAt(1) !== '.';
    return isTitle || isCommon || isArticle ? '|'.repeat(word.length) : word;
  });
  return Array.from(blanked.matchAll(capitalisedRun)).flatMap(({ 0: run, index }) => {
    const whole = run.replace(/['’]s?$/u, '');
    // What follows a title is a name, and what an institution's word ends is none.
    const titleEnd = Math.max(-1, ...findPhrases(stops, fold(whole)).map(({ end }) => end)) + 1;
    const name = index + titleEnd === 0 ? withoutOpening(whole, text) : whole.slice(titleEnd);
    const words = name.split(' ').filter((word) => /^\p{Lu}/u.test(word));
    const isAddressed = addressed.some(({ end }) => /^\.? $/u.test(printed.slice(end, index)));
    const isName =
      words.length >= (isAddressed ? 1 : 2) && words.length <= maxNameWords && /^\p{Lu}.{0,20}\p{L}{2}/u.test(name);
    const end = sentence.start + index + whole.length;
    if (!isName || (!isAddressed && isNounPhrase(words, lexicon))) return [];
    const wordBefore = /(\p{L}{1,8}) $/u.exec(folded.slice(Math.max(0, index - 10), index))?.[1] ?? '';
    const isPlace = !isAddressed && (hasPhrase(placeWords, fold(name)) || wholeIn(beforePlaces, wordBefore) !== null);
    return { start: end - name.length, end, isAddressed, isPlace };
  });
}

/** "Denne Overenskomst", "Jedes Grundstück". An unknown word may be a name, as in "Denne Quist". */
function isNounPhrase(words: readonly string[], lexicon: Lexicon): boolean {
  const { beforeThings, commonWords } = privacyMatchers(lexicon);
  if (words.length === 2 && wholeIn(beforeThings, fold(words[0] ?? ''))) return true;
  return [words, [words.join(' ')]].some((parts) => parts.every((part) => wholeIn(commonWords, fold(part))));
}

/** "Yesterday Karen Holm …": the first word of a sentence is no part of a name that is printed elsewhere without it. */
function withoutOpening(run: string, text: string): string {
  const rest = run.slice(run.indexOf(' ') + 1);
  return /^\p{Lu}\S{0,40} /u.test(rest) && text.replaceAll(run, '').includes(rest) ? rest : run;
}
