// Finds the names beside a vote phrase, without their titles.
//
//   seconded by Vice President Holm.        Board Member Ek moved to …
//               ^^^^^^^^^^^^^^~~~~                       ~~

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { fold } from '#extractors/text/folding.ts';
import { nameParticles, nameSuffixes } from '#extractors/text/international.ts';
import { isNameTail, isSuffix, nameTailEnd } from '#extractors/text/name-suffixes.ts';
import type { Span } from '#extractors/text/span.ts';

/** A word of a name: a capital, then letters, which may include soft hyphens and zero-width characters. */
const nameWord = String.raw`(?:\p{Ll}{1,3}['’-]?)?\p{Lu}[\p{L}\p{M}'’.\u00AD\u200B‐‑-]{0,40}`;
const particle = [...nameParticles].map((word) => word.replace('.', String.raw`\.`)).join('|');
const wordsOfName = `${nameWord}(?:[ /]{1,2}(?:${nameWord}|(?:${particle})(?= ))){0,8}`;
const ahead = new RegExp(String.raw`[\s:,(–-]{0,4}((?:\p{Ll}{1,14}\s){0,2}?)(${wordsOfName})`, 'uy');
const nameAtEnd = new RegExp(String.raw`(?<![\p{L}\p{M}])(${wordsOfName})[\s,*†‡]{0,4}$`, 'u');

/** Characters before a phrase that are searched for its name. */
const reach = 90;

/** Words that accompany names: honorifics and the nouns of offices. */
const titleWords = perLexicon(({ language }: Lexicon) => {
  const { attendance, votes, general } = language;
  const nouns = attendance.offices.flatMap(([, phrases]) => phrases.map(nounOf));
  const phrases = [...attendance.honorifics, ...attendance.postNominals, ...nouns, ...votes.titles, ...general.and];
  const letters = attendance.honorifics
    .map((phrase) => fold(phrase).replace(/\.$/u, ''))
    .filter(({ length }) => length === 1);
  return new Set([...letters, ...phrases.flatMap((phrase) => fold(phrase).match(/\p{L}[\p{L}'-]{1,30}/gu) ?? [])]);
});

/** The last word or group of an office: "(park|town) commissioner" → "commissioner". */
function nounOf(office: string): string {
  const parts = office.replaceAll(/\[[^[\]]{0,80}\]/gu, ' ').trim();
  return /(?:\([^()]{1,120}\)|[^\s()]{1,40})$/u.exec(parts)?.[0] ?? '';
}

const functionWordsOf = perLexicon(
  ({ language }: Lexicon) => new Set<string>(language.general.functionWords.map(fold)),
);

/** Given an offset after "moved by", returns the span of the name that follows. */
export function nameAfter(text: string, at: number, lexicon: Lexicon): Span | null {
  ahead.lastIndex = at;
  const match = ahead.exec(text);
  if (!match?.[2] || !skippable(match[1] ?? '', lexicon)) return null;
  const start = at + match[0].length - match[2].length;
  const end = suffixEnd(text, start + endOfName(match[2], lexicon));
  return bareName(text, { start, end }, lexicon) ?? afterLowercaseTitle(text, end, lexicon);
}

/** "Mayor Pro tem Ek": capitals that are a title alone, and the name after its last word in lowercase. */
function afterLowercaseTitle(text: string, at: number, lexicon: Lexicon): Span | null {
  const word = /^\s(\p{Ll}{2,14})\s(?=\p{Lu})/u.exec(text.slice(at, at + 18));
  return word?.[1] && isTitle(word[1], lexicon) ? nameAfter(text, at + word[0].length, lexicon) : null;
}

/** Lowercase words before a name: "the", "board member". */
function skippable(words: string, lexicon: Lexicon): boolean {
  return words.split(' ').every((word) => word === '' || isTitle(word, lexicon) || functionWordsOf(lexicon).has(word));
}

/** The name that precedes the offset of "moved" and starts at or after `first`. */
export function nameBefore(text: string, end: number, lexicon: Lexicon, first = 0): Span | null {
  const from = Math.max(first, end - reach);
  const tail = /(?<=\p{L})(?:, ?| (?=\p{Ll}))([\p{L}.]{2,6})[\s,]{0,3}$/u.exec(text.slice(from, end));
  if (tail?.[1] && isNameTail(tail[1])) {
    const name = nameBefore(text, from + tail.index, lexicon, from);
    return name && { start: name.start, end: text.indexOf(tail[1], from + tail.index) + tail[1].length };
  }
  const match = nameAtEnd.exec(text.slice(from, end));
  if (!match?.[1]) return null;
  const start = from + match.index + startOfName(match[1], lexicon);
  return bareName(text, { start, end: from + match.index + match[1].length }, lexicon);
}

/** A name begins after the last word that ends a sentence. */
function startOfName(words: string, lexicon: Lexicon): number {
  const ends = Array.from(words.matchAll(/[^\s/]{1,60}[\s/]{1,3}/gu)).filter((match) =>
    stops(fold(match[0]).trim(), lexicon),
  );
  const last = ends.at(-1);
  return last ? last.index + last[0].length : 0;
}

/** A name ends before "and" in capitals, and where a sentence ends: a longer word with a full stop. */
function endOfName(words: string, lexicon: Lexicon): number {
  for (const match of words.matchAll(/[^\s/]{1,60}/gu)) {
    const word = fold(match[0]);
    if (match.index > 0 && joins(match[0], word, lexicon)) return match.index;
    if (stops(word, lexicon)) return match.index + match[0].length;
  }
  return words.length;
}

/** "Holm AND", "Holm THAT": function words printed in capitals. */
function joins(printed: string, word: string, { language: { general } }: Lexicon): boolean {
  if (general.and.includes(word) || general.that.includes(word)) return true;
  return word.length > 1 && printed === printed.toUpperCase() && isListed(word, general.functionWords);
}

function isListed(word: string, words: readonly string[]): boolean {
  return words.includes(word) && !nameParticles.has(word);
}

/** A word with a full stop that is neither a title nor an initial ends a sentence. */
function stops(word: string, lexicon: Lexicon): boolean {
  return (
    word.endsWith('.') && !isTitle(word, lexicon) && !nameSuffixes.has(word) && !/^\p{L}\.(?:\p{L}\.)?$/u.test(word)
  );
}

/** Is a folded word an honour or the noun of an office? */
export function isTitle(word: string, lexicon: Lexicon): boolean {
  return titleWords(lexicon).has(word.replace(/\.$/u, ''));
}

/** A printed name without titles, honorifics and final punctuation; null if nothing is left. */
export function bareName(text: string, span: Span, lexicon: Lexicon): Span | null {
  const words = Array.from(
    text.slice(span.start, span.end).matchAll(/[\p{L}\p{M}\p{N}'’.\u00AD\u200B‐‑-]+/gu),
    (match) => ({
      folded: fold(match[0]),
      start: span.start + match.index,
      end: span.start + match.index + match[0].length,
    }),
  );
  const isFunctionWord = ({ folded }: { folded: string }) => isListed(folded, lexicon.language.general.functionWords);
  const isTail = (word: Span): boolean => words.length > 1 && isNameTail(text.slice(word.start, word.end));
  const [only, second] = words;
  if (only && !second && areInitials(text.slice(only.start, only.end), lexicon))
    return { start: only.start, end: only.end - Number(only.folded.endsWith('.')) };
  while (words[0] && isTitle(words[0].folded, lexicon)) words.shift();
  for (let word = words.at(-1); word && isTitle(word.folded, lexicon) && !isTail(word); word = words.at(-1))
    words.pop();
  const [first, last] = [words[0], words.at(-1)];
  if (!first || !last) return null;
  if (functionWordsOf(lexicon).has(first.folded) && (words.length === 1 || words.slice(1).some(isFunctionWord)))
    return null;
  const kept = /^\p{L}\.$/u.test(last.folded) || nameSuffixes.has(last.folded);
  const end = kept ? last.end : last.end - (/[.'’-]{1,3}$/u.exec(last.folded)?.[0].length ?? 0);
  return end > first.start ? { start: first.start, end } : null;
}

/** "Moved by DL": without a name before them, the letters of an honour are a person's initials. */
function areInitials(printed: string, { language }: Lexicon): boolean {
  const letters = /^(\p{Lu}{2})\.?$/u.exec(printed)?.[1];
  return letters !== undefined && language.attendance.postNominals.some((honour) => fold(honour) === fold(letters));
}

/** True if a title precedes the name: "Ms. Holm". */
export function followsTitle(text: string, name: Span, lexicon: Lexicon): boolean {
  const before = /([^\s(]{1,30})\s{1,2}$/u.exec(text.slice(Math.max(0, name.start - reach), name.start))?.[1];
  return before !== undefined && isTitle(fold(before), lexicon) && !lexicon.language.general.and.includes(fold(before));
}

/** "mevrouw Holm", "de heren Ek": a printed name after forms of address in lowercase. */
export function afterAddress(text: string, span: Span, lexicon: Lexicon): Span {
  const printed = text.slice(span.start, span.end);
  const office = officeBefore(printed, lexicon);
  if (office > 0) return { start: span.start + office, end: span.end };
  const words = /^\s{0,3}(?:\p{Ll}{1,14}\.?\s{1,2}){1,4}(?=(?:\p{Ll}{1,3}\s){0,2}\p{Lu})/u.exec(printed)?.[0] ?? '';
  const titled = words
    .trim()
    .split(/\s+/u)
    .some((word) => isTitle(word, lexicon));
  return titled && skippable(words.trim(), lexicon) ? { start: span.start + words.length, end: span.end } : span;
}

/** "Council member Ek", "Mayor Pro tem Holm": characters of an office that begins with a capital and ends in lowercase. */
function officeBefore(printed: string, lexicon: Lexicon): number {
  const office =
    /^\s{0,3}\p{Lu}\p{L}{1,13}\s(?:\p{L}{2,14}\s){0,2}?\p{Ll}{2,14}\s{1,2}(?=\p{Lu})/u.exec(printed)?.[0] ?? '';
  const words = office.trim().split(/\s+/u);
  return office !== '' && words.every((word) => isTitle(fold(word), lexicon)) ? office.length : 0;
}

/** Does a text look like one printed name: capitals, no digits, at most ten words. */
export function looksLikeName(text: string): boolean {
  const name = text
    .trim()
    .replace(/,? ((?:\p{Lu}\. )?[\p{L}.]{1,6})$/u, (tail, word: string) =>
      isNameTail(word) || isNameTail(`${word}.`) ? '' : tail,
    );
  return entryPattern.test(name);
}

const entryPattern = new RegExp(
  String.raw`^(?:(?:${particle})\s){0,2}${nameWord}(?:[\s/]{1,2}(?:${nameWord}|${particle})){0,9}$`,
  'u',
);

/** Extends a name that ends at an offset over ", Jr.", " jun." or ", P.". */
function suffixEnd(text: string, at: number): number {
  const word = /^ (\p{Ll}{2,3}\.)/u.exec(text.slice(at, at + 5));
  return word?.[1] && isSuffix(word[1]) ? at + word[0].length : nameTailEnd(text, at);
}
