// Finds the word boundaries in a row of glyphs.

import { gaps, kerning, spacing } from '../thresholds.ts';
import { soundsLikeWord } from './characters.ts';
import type { PrintedGlyph } from './glyphs.ts';

/** A printed glyph; `start` and `end` are points along the baseline. */
export interface RowGlyph {
  readonly text: string;
  readonly start: number;
  readonly end: number;
  /** Height of the font in points. */
  readonly em: number;
  /** A space was typed before it. */
  readonly spaced: boolean;
}

/**
 * Given glyphs in order, the words as `[first, after last]` positions. A word ends at a typed space, and at a gap wider
 * than kerning; in a letter-spaced row (`R e f e r a t`), at a gap wider than the usual one there. `isTyped` tells
 * the glyphs whose font has typed spaces on the page, so that wider gaps between its letters are kerning too.
 */
export function wordsOf<Glyph extends RowGlyph>(
  row: readonly Glyph[],
  isTyped: (glyph: Glyph) => boolean = () => false,
): readonly (readonly [number, number])[] {
  const limit = letterSpacedLimit(row) ?? gaps.word;
  const space = narrowestSpace(row);
  // `§  9 5`: a gap between digits that is clearly narrower than the typed spaces is letter-spacing.
  const digitLimit = Math.max(limit, (space ?? 0) * spacing.figureShare);
  const kernedLimit = Math.min(kerning.widest, (space ?? kerning.usualSpace) * kerning.spaceShare);
  const isKerned = (before: Glyph | undefined, glyph: Glyph, gap: number): boolean =>
    gap <= kernedLimit &&
    before?.em === glyph.em &&
    isTyped(glyph) &&
    withinWord.test(before.text.slice(-1) + glyph.text.charAt(0));
  const words: [number, number][] = [];
  let first = 0;
  for (let next = 1; next <= row.length; next += 1) {
    const glyph = row[next];
    const max = isDigit(glyph) && isDigit(row[next - 1]) ? digitLimit : limit;
    const gap = gapBefore(row, next);
    if (glyph !== undefined && !glyph.spaced && (gap <= max || isKerned(row[next - 1], glyph, gap))) continue;
    words.push([first, next]);
    first = next;
  }
  return joinTypedApart(row, words);
}

/** Two neighbours in a word. A capital after a lowercase letter starts another. */
const withinWord = /^(?:\p{L}\p{Ll}|\p{Lu}{2})$/u;

/** The fonts in which words are separated by typed spaces, and hardly ever by gaps alone. */
export function fontsWithSpaces(rows: readonly (readonly PrintedGlyph[])[]): Set<string> {
  const counts = new Map<string, { typed: number; untyped: number }>();
  for (const row of rows) {
    for (let index = 1; index < row.length; index += 1) {
      const glyph = row[index];
      if (!glyph || glyph.run.invisible || (!glyph.spaced && gapBefore(row, index) <= kerning.widest)) continue;
      const count = counts.get(glyph.run.font) ?? { typed: 0, untyped: 0 };
      count[glyph.spaced ? 'typed' : 'untyped'] += 1;
      counts.set(glyph.run.font, count);
    }
  }
  return new Set(
    [...counts].flatMap(([font, { typed, untyped }]) =>
      typed >= kerning.typedSpaces * Math.max(1, untyped) ? font : [],
    ),
  );
}

/** In ems of the larger neighbour. */
function gapBefore(row: readonly RowGlyph[], index: number): number {
  const before = row[index - 1];
  const glyph = row[index];
  if (before === undefined || glyph === undefined) return 0;
  return (glyph.start - before.end) / Math.max(before.em, glyph.em);
}

/**
 *     R e f e r a t   f r a   m ø d e t
 *      ^ usual gap  ^ gap between words
 */
function letterSpacedLimit(row: readonly RowGlyph[]): number | null {
  if (row.length <= spacing.leastGaps) return null;
  const inner: number[] = [];
  for (let index = 1; index < row.length; index += 1)
    if (row[index]?.spaced === false) inner.push(gapBefore(row, index));
  const wide = inner.filter((gap) => gap > gaps.word).sort((one, other) => one - other);
  if (wide.length < spacing.leastGaps || wide.length < inner.length * spacing.wideShare) return null;
  const usual = wide[Math.floor(wide.length / 2)] ?? 0;
  const limit = usual * spacing.wordFactor + spacing.wordMargin;
  return soundsLikeWord(longestPart(row, limit).replace(closing, '')) ? limit : null;
}

/** `B e s c h l u s s :`, `R e s u l t .` */
const closing = /[:.,;]$/u;

const isDigit = (glyph: RowGlyph | undefined): boolean => glyph !== undefined && /^\d$/.test(glyph.text);

/** In ems; null where no space is typed. */
function narrowestSpace(row: readonly RowGlyph[]): number | null {
  let narrowest = Number.POSITIVE_INFINITY;
  for (let index = 1; index < row.length; index += 1)
    if (row[index]?.spaced) narrowest = Math.min(narrowest, gapBefore(row, index));
  return narrowest === Number.POSITIVE_INFINITY ? null : narrowest;
}

function longestPart(row: readonly RowGlyph[], limit: number): string {
  let longest = '';
  let part = '';
  row.forEach((glyph, index) => {
    const joins = !glyph.spaced && gapBefore(row, index) <= limit;
    part = joins ? part + glyph.text : glyph.text;
    if (part.length > longest.length) longest = part;
  });
  return longest;
}

/** `R`, `e`, `f`, `e`, `r`, `a`, `t` with typed spaces between → one word, if it can be one. */
function joinTypedApart(
  row: readonly RowGlyph[],
  words: readonly (readonly [number, number])[],
): readonly (readonly [number, number])[] {
  if (words.length < spacing.leastLetters) return words;
  const joined: (readonly [number, number])[] = [];
  let from = 0;
  while (from < words.length) {
    const to = endOfSingles(row, words, from);
    const singles = words.slice(from, to);
    const letters = singles.map(([at]) => row[at]?.text ?? '').join('');
    if (singles.length >= spacing.leastLetters && soundsLikeWord(letters.replace(closing, ''))) {
      joined.push([singles[0]?.[0] ?? 0, singles.at(-1)?.[1] ?? 0]);
    } else joined.push(...(singles.length > 0 ? singles : words.slice(from, from + 1)));
    from = Math.max(to, from + 1);
  }
  return joined;
}

/**
 * The end index of the evenly spaced single letters starting at `from`. The last may carry punctuation (`R e
 * s u l t:`).
 */
function endOfSingles(row: readonly RowGlyph[], words: readonly (readonly [number, number])[], from: number): number {
  let to = from;
  let usual: number | null = null;
  for (; to < words.length; to += 1) {
    const [first, after] = words[to] ?? [0, 0];
    const closed = after - first === 2 && /^[:.,;]$/.test(row[first + 1]?.text ?? '');
    if (after - first !== 1 && !closed) break;
    if (to === from && closed) break;
    if (to === from) continue;
    const gap = gapBefore(row, first);
    usual ??= gap;
    if (gap > usual * spacing.wordFactor + spacing.wordMargin) break;
    if (closed) return to + 1;
  }
  return to;
}
