// Tells an everyday word in a capitalised passage from a marker that its capitals set off.
//
//   the land known as PART OF MILL LANE CLOSED BY ORDER 77 be sold    a passage
//   two signs that read "ROAD CLOSED" were bought                     a passage
//   Case 22/1234 HR CLOSED                                            a marker
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { accessPhrases } from './phrases.ts';

/** So many other words in capitals are a passage even without a sentence around them. */
const longPassage = 4;

const capitalisedWords = (text: string): number => text.match(/(?<![\p{L}\d])\p{Lu}{2,40}(?![\p{L}\d])/gu)?.length ?? 0;

export function isInCapitalisedText(sentence: string, { start, end }: Span): boolean {
  const [before, after] = [sentence.slice(0, start), sentence.slice(end)];
  // "This item was CLOSED TO VISITORS" uses capitals for emphasis.
  if ((['thisItem', 'itemWords'] as const).some((list) => hasPhrase(accessPhrases(list), fold(before)))) return false;
  const from = before.split('').findLastIndex((letter) => /[\p{Ll}\t]/u.test(letter)) + 1;
  const to = after.search(/\p{Lu}?\p{Ll}|\t|$/u);
  const [left, right] = [capitalisedWords(before.slice(from)), capitalisedWords(after.slice(0, to))];
  const followsProse = /(?<!\p{L})\p{Ll}{1,40}$/u.test(before.slice(0, from));
  const goesOn = /^\p{Ll}/u.test(after.slice(to));
  // A description of land is a list with semicolons, and the layout may have cut it from its sentence.
  if (left + right >= longPassage && sentence.slice(from, end + to).includes(';')) return true;
  if (left > 0 && right > 0) return followsProse || goesOn || left + right >= longPassage;
  return left + right > 0 && followsProse && (goesOn || (to === after.length && /[.;,]\p{P}?$/u.test(after)));
}
