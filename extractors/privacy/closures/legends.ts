// Reads the lines that say that some items are closed, and leave it to the items to show which.
//
//   Status: public/confidential
//   Key: P = public, C = confidential
//   Items marked * are exempt.

import { closedWordsIn } from '#extractors/languages/closures/harmless.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span } from '#extractors/text/span.ts';

export interface Legend extends Span {
  /** The symbols of closed and of open items. */
  readonly closed: readonly string[];
  readonly open: readonly string[];
  /** It says that closed items exist, or that every item has a symbol, so an item without one is in doubt. */
  readonly needsMarks: boolean;
}

const sign = String.raw`[*†‡#+\p{So}]{1,3}`;
const entryPattern = new RegExp(
  String.raw`(?<=^|[\s,;:|(])([(\[]?)(\p{Lu}{1,2}|${sign})[)\]]?(?:\s?([=:]|[-–]\s)|\s)\s?(?=\p{L})`,
  'gu',
);
const signPattern = new RegExp(sign, 'gu');

/** `above` are the lines before it, the nearest last. */
export function legendIn(line: string, above: readonly string[], language: string): Legend | null {
  const folded = fold(line);
  const words = closedWordsIn(folded, language);
  if (words.length === 0) return null;
  const whole = { start: 0, end: line.length };
  const signs = line.match(signPattern) ?? [];
  if (signs.length === 1 && hasPhrase(accessPhrases('marked'), folded) && !/[.!] /u.test(line))
    return { ...whole, closed: signs, open: [], needsMarks: false };
  const label = startsWithPhrase(accessPhrases('legends'), folded);
  const hasLabel = label !== null && /^\s?[:\t]/u.test(line.slice(label.end));
  const at = above.findLastIndex((other) => other.search(entryPattern) !== 0);
  const heading = fold(above[at] ?? '').replace(/:$/u, '');
  const isLabelled = hasLabel || wholeIn(accessPhrases('legends'), heading) !== null;
  const entries = entriesIn(line, language);
  const closed = entries.filter(({ isClosed }) => isClosed).map(({ symbol }) => symbol);
  const open = [...above.slice(at + 1).flatMap((other) => entriesIn(other, language)), ...entries]
    .filter(({ isOpen, symbol }) => isOpen && !closed.includes(symbol))
    .map(({ symbol }) => symbol);
  const [first] = entries;
  if (!first || words.some(({ start }) => start < first.start))
    return hasLabel ? { ...whole, closed, open, needsMarks: true } : null;
  const hasBoth = open.length > 0 && entries.some(({ isOpen }) => isOpen);
  const isList = first.index <= 1 ? first.isEquation || hasBoth : first.isSetOff && hasBoth;
  if (!isLabelled && !isList) return null;
  return { ...whole, closed, open, needsMarks: open.length > 0 };
}

interface Entry {
  /** Offsets of the symbol and of its meaning. */
  readonly index: number;
  readonly start: number;
  readonly symbol: string;
  readonly isClosed: boolean;
  readonly isOpen: boolean;
  readonly isEquation: boolean;
  readonly isSetOff: boolean;
}

function entriesIn(line: string, language: string): Entry[] {
  return [...line.matchAll(entryPattern)].map(({ 0: head, 1: bracket, 2: symbol = '', 3: link, index }, i, all) => {
    const start = index + head.length;
    const meaning = fold(line.slice(start, all[i + 1]?.index));
    const isClosed = closedWordsIn(meaning, language).length > 0;
    const isOpen = !isClosed && hasPhrase(accessPhrases('publicWords'), meaning);
    return { index, start, symbol, isClosed, isOpen, isEquation: link === '=', isSetOff: Boolean(link || bracket) };
  });
}

/** Both options of a status. Their initials are the symbols that such minutes put before the numbers of items. */
export function bothOptionsIn(line: string, language: string): Legend | null {
  const folded = fold(line);
  const closedWords = findPhrases(accessPhrases('closedWords'), folded);
  const isNegated = (word: Span): boolean =>
    closedWords.some((other) => overlaps(other, word)) ||
    hasPhrase(accessPhrases('negatives'), folded.slice(0, word.start).split(' ').slice(-3).join(' '));
  const { and } = lexiconFor(language).language.general;
  for (const open of findPhrases(accessPhrases('publicWords'), folded).filter((word) => !isNegated(word)))
    for (const closed of closedWords) {
      const link = folded.slice(Math.min(open.end, closed.end), Math.max(open.start, closed.start)).trim();
      const [start, end] = [Math.min(open.start, closed.start), Math.max(open.end, closed.end)];
      // Before a colon, the options are the label of a field.
      if (!['/', '+', '&', ...and].includes(link) || folded[end] === ':') continue;
      const [own, other] = [closed, open].map((word) => line.charAt(word.start).toUpperCase());
      const isDistinct = own && other && own !== other;
      return { start, end, closed: isDistinct ? [own] : [], open: isDistinct ? [other] : [], needsMarks: true };
    }
  return null;
}
