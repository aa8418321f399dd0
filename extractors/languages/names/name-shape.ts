// Counts how many leading words of a line look like a person's name.

import { hasWord, nonSpaceRuns } from '#extractors/text/characters.ts';
import { ambiguousGivenNames, invertedParticles, nameParticles, nameSuffixes } from '#extractors/text/international.ts';
import { liesWithin } from '#extractors/text/similarity.ts';
import type { Span } from '#extractors/text/span.ts';
import type { NameWords } from './name-words.ts';

/** Longer runs of capitalised words, not counting particles, are headings or institutions. */
const mostNameWords = 7;

/** Characters after which a word is truncated. */
const longestWord = 80;

const capitalised =
  /^["“”‘'’]?(?:\p{Lu}[\p{L}\p{M}'’.\-‐‑\u00AD]*|\p{Ll}{1,3}['’-]?\p{Lu}\p{L}[\p{L}\p{M}'’-]*)["“”’'*]{0,2}$/u;
const initial = /^\p{Lu}(?:\.?\p{Lu}\.?)?\.?$|^(?:\p{Lu}\p{Ll}?\.){2,6}$/u;

/** The "v." of "G. v. Ek" and the "v.d." of "J. v.d. Ek". After a whole name, it more often means "by" or "versus". */
const abbreviatedParticle = /^(?:\p{Ll}\.){1,2}$/u;

/** The words of a span with their offsets, without lone punctuation. */
export function wordsIn(text: string, span: Span): Span[] {
  return nonSpaceRuns(text, span.start, span.end, longestWord).filter((word) => hasWord(text, word.start, word.end));
}

/** Given words in order, how many of the first form a name: capitalised words, initials, particles between, suffixes after. */
export function nameLength(text: string, tokens: readonly Span[], words: NameWords): number {
  let length = 0;
  let counted = 0;
  for (let i = 0; i < tokens.length && counted <= mostNameWords; i++) {
    const word = wordAt(text, tokens, i).replace(/,$/u, '');
    const next = wordAt(text, tokens, i + 1).replace(/,$/u, '');
    // A function word may be a surname ("Li An") if it is capitalised and nothing follows.
    const isSurname = i > 0 && next === '' && /^\p{Lu}\p{Ll}{1,3}$/u.test(word);
    if (
      nameParticles.has(i > 0 ? word.toLowerCase() : word) &&
      isParticleFollowed(next, words, i > 0 && i + 2 === tokens.length)
    )
      continue;
    if (length > 0 && tokens.slice(i).every((_, k) => invertedParticles.has(wordAt(text, tokens, i + k))))
      return tokens.length;
    if (abbreviatedParticle.test(word) && length > 0 && initial.test(wordAt(text, tokens, length - 1))) continue;
    if (
      !isNameWord(word, words) &&
      !(i > 0 && nameSuffixes.has(word.toLowerCase())) &&
      !isSurname &&
      !isGivenName(word, next)
    )
      break;
    length = i + 1;
    counted++;
  }
  return counted > mostNameWords ? 0 : length;
}

function isGivenName(word: string, next: string): boolean {
  return ambiguousGivenNames.has(word) && /^\p{Lu}\p{Ll}/u.test(next);
}

function isParticleFollowed(next: string, words: NameWords, isLast: boolean): boolean {
  return (
    isNameWord(next, words) || (isLast && /^\p{Lu}\p{Ll}{1,3}$/u.test(next)) || nameParticles.has(next.toLowerCase())
  );
}

function wordAt(text: string, tokens: readonly Span[], i: number): string {
  const token = tokens[i];
  return token ? text.slice(token.start, token.end) : '';
}

function isNameWord(word: string, words: NameWords): boolean {
  if (word === '' || !capitalised.test(word) || /['’]s$/u.test(word)) return false;
  if (word.endsWith('.') && !initial.test(word) && !nameSuffixes.has(word.toLowerCase()) && word.length > 4)
    return false;
  return word.length === 1 || !words.functionWords.has(word.toLowerCase());
}

/** Only initials and suffixes: "II" after a title is no name. */
export function isRemainder(text: string, tokens: readonly Span[]): boolean {
  return tokens.every((_, i) => nameSuffixes.has(wordAt(text, tokens, i).toLowerCase()));
}

/** `A`, `R.`, `J.P.`: not a name by itself. */
export function isInitial(word: string): boolean {
  return initial.test(word) && word.replaceAll('.', '').length < 2;
}

/** `LKB`, `TQF`, `HT`: two to four capital letters. */
export function isInitials(word: string): boolean {
  return /^\p{Lu}{2,4}$/u.test(word);
}

/** `K2ABC`, `OZ7XYZ`: radio amateurs name each other by their call signs. */
export function isCallSign(word: string): boolean {
  return /^(?:[A-Z]{1,2}\d{1,2}[A-Z]{2,4}|[A-Z]{2}\d[A-Z])$/u.test(word);
}

/** One or two capital letters alone are a party or the initials of someone named before. */
export function isTooBare(word: string): boolean {
  return isInitials(word) && word.length < 3;
}

/** True if letters could be the initials of a name: `AQD` of Anna Quist Dahl, `STO` of Sine Toftum. */
export function areInitialsOf(letters: string, name: string): boolean {
  if (!/^\p{Lu}[\p{L}]{1,3}$/u.test(letters)) return false;
  const names = name.toLowerCase().split(/[\s-]+/u);
  const [first, ...rest] = letters.toLowerCase();
  const last = names.at(-1)?.[0];
  return names.length > 1 && names[0]?.[0] === first && last !== undefined && rest.includes(last);
}

/** The initials that end "Maud Ferris MF", if any. Unlike a surname in capitals, their letters come from the name, in order. */
export function initialsAfter(printed: string): string | null {
  const [, name = '', letters = ''] = /^(.{0,80}\p{Ll}) (\p{Lu}{2,4})$/u.exec(printed) ?? [];
  if (!areInitialsOf(letters, name) || nameSuffixes.has(letters.toLowerCase())) return null;
  const source = letters.length > 3 ? name.replaceAll(/\P{Lu}/gu, '') : name.toUpperCase();
  return liesWithin([...letters], [...source], Object.is) ? letters : null;
}
