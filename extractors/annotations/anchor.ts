// Converts spans of the canonical text to anchors and back. The text may have changed in between, as after new OCR.

import type { Anchor } from '#schemas/edits/anchor.ts';
import { displayedBox, pdfPageOf } from '../layout/geometry/logical-pages.ts';
import type { Layout } from '../layout/model.ts';
import { rowAt } from '../layout/tables/table-view.ts';
import { memoised } from '../text/memoised.ts';
import { diceCoefficient } from '../text/similarity.ts';
import { type Span, trimmed } from '../text/span.ts';
import { wordsIn } from '../text/word-changes.ts';
import { findQuote, textKey, tokenize, tokensOf, withPunctuation } from './quotes.ts';
import { isSameInk, keepsPlace } from './scan-places.ts';
import { hull, overlap, spansIn } from './spans.ts';

type Place = Anchor['last'];
type PlacedSpan = Place & Span;

/** Text in the anchored place may differ this much from the quote, as two readings of a poor scan do. */
const minSimilarityInPlace = 0.5;
/** For a quote whose first or last word is no longer found. */
const minQuoteSimilarity = 0.6;
/** Points by which a word may move. Less than a line, so that the same words in the next line never match. */
const maxShift = 3;
/** Alignment takes quadratic time. */
const maxAlignedLength = 5000;

/** How much longer than its quote the text in a place may be, as when OCR now reads what it skipped. */
const maxGrowth = { factor: 2, characters: 40 } as const;

/** Null if the span holds no word. */
export function anchorOf(layout: Layout, span: Span): Anchor | null {
  const { start, end } = trimmed(layout.text, span);
  const words = spansIn(wordsOf(layout).all, { start, end });
  const [first, last] = [words[0], words.at(-1)];
  if (!first || !last) return null;
  return {
    page: first.page,
    box: first.box,
    last: { page: last.page, box: last.box },
    quote: layout.text.slice(start, end),
  };
}

/** Null if the quote is no longer in its place. On a scan it may be read differently, and in a revised text it may have moved. */
export function resolveAnchor(layout: Layout, anchor: Anchor): Span | null {
  const { text } = layout;
  const { quote } = anchor;
  const [firsts, lasts] = [wordsAt(layout, anchor), wordsAt(layout, anchor.last)];
  for (const word of firsts) {
    const at = text.slice(word.start, word.end + quote.length - 1).indexOf(quote);
    if (at >= 0) return { start: word.start + at, end: word.start + at + quote.length };
  }
  const { revised } = layout.info.typeset ?? {};
  const moved = revised ? (afterReflow(layout, anchor) ?? movedQuote(layout, anchor, revised === 'reflowed')) : null;
  if (moved || revised === 'reflowed') return moved;
  const reordered = firsts[0] && lasts[0] && inTableRows(layout, quote, hull([firsts[0], lasts[0]]));
  if (reordered) return reordered;
  const [best] = firsts
    .flatMap(({ start }) => lasts.map(({ end }) => ({ start, end, score: bigramDice(text.slice(start, end), quote) })))
    .sort((a, b) => b.score - a.score);
  if (best && best.score >= minSimilarityInPlace) return { start: best.start, end: best.end };
  return alignedNear(layout, quote, [...firsts, ...lasts]) ?? byPlace(layout, anchor);
}

/** A misread or garbled quote may have nothing in common with what OCR has since read in its place. */
function byPlace(layout: Layout, anchor: Anchor): Span | null {
  const ends = [anchor, anchor.last].map(({ page, box }) =>
    keepsPlace(
      layout.pdfPages.find(({ number }) => number === page),
      box,
    )
      ? wordsOnPage(layout, page).filter((word) => isSameInk(word.box, box))
      : [],
  );
  if (ends.some((words) => words.length === 0)) return null;
  const span = hull(ends.flat());
  // In another reading order, other text may lie between the two ends.
  return span.end - span.start <= maxGrowth.factor * anchor.quote.length + maxGrowth.characters ? span : null;
}

/** Where a quote from the stored pages of a text is, now that the text is typeset afresh. */
export function afterReflow(layout: Layout, { quote, ...anchor }: Anchor): Span | null {
  const moves = layout.info.typeset?.moves ?? [];
  const [firsts = [], lasts = []] = [anchor, anchor.last].map(({ page, box: [x, y, width, height] }) =>
    moves
      .filter((move) => move.page === page && y < move.baseline && move.baseline <= y + height)
      .filter(({ start, end }) => start < x + width - maxShift && x + maxShift < end)
      .flatMap(({ start, end, toPage, dx, dy }) => {
        const middle = (Math.max(x, start) + Math.min(x + width, end)) / 2;
        return wordsAt(layout, { page: toPage, box: [middle + dx, y + dy + height / 2, 0, 0] }).slice(0, 1);
      }),
  );
  if (firsts.length === 0 || lasts.length === 0) return null;
  const span = hull([...firsts, ...lasts]);
  const text = layout.text.slice(span.start, span.end);
  const at = text.indexOf(quote);
  if (at >= 0) return { start: span.start + at, end: span.start + at + quote.length };
  return bigramDice(text, quote) >= minSimilarityInPlace ? span : null;
}

/** If table cells are now read in another order: the text from the quote's `ends` to all its other words in those rows. */
function inTableRows(layout: Layout, quote: string, ends: Span): Span | null {
  const rows = spansIn(layout.blocks, ends).flatMap((block) => rowAt(layout, block));
  if (rows.length === 0 || !/[\t\n]/u.test(quote) || quote.length > maxAlignedLength) return null;
  const distance = ({ start, end }: Span): number => Math.max(0, ends.start - start, end - ends.end);
  const near = spansIn(tokensOf(layout), hull([ends, ...rows])).sort((a, b) => distance(a) - distance(b));
  const unused = Map.groupBy(near, ({ key }) => key);
  const words = tokenize(quote).map(({ key }) => unused.get(key)?.shift());
  return words.every((word) => word !== undefined) ? hull([ends, ...words]) : null;
}

/** The only occurrence of what is left of the quote: in the rest of its lines, or `anywhere`. */
function movedQuote(layout: Layout, { page, box: [x, y], last, quote }: Anchor, anywhere: boolean): Span | null {
  const removed = new Set(layout.info.typeset?.removedWords);
  const wanted = wordsIn(quote).filter(({ key }) => !removed.has(key));
  const isInLines = (word: Place): boolean =>
    (word.page - page || Math.round(word.box[1] - y) || word.box[0] + word.box[2] - x) > 0 &&
    (word.page - last.page || word.box[1] - last.box[1] - maxShift) < 0;
  const words = wordsOf(layout)
    .all.filter((word) => anywhere || isInLines(word))
    .flatMap(({ start, end }) => wordsIn(layout.text.slice(start, end)).map(({ key }) => ({ key, start, end })));
  const [at = -1, another] = [...words.keys()].filter((i) => wanted.every(({ key }, k) => words[i + k]?.key === key));
  if (wanted.length === 0 || at < 0 || another !== undefined) return null;
  const span = hull(words.slice(at, at + wanted.length));
  const start = layout.text.slice(0, span.end).indexOf(quote, span.start);
  return start < 0 ? span : { start, end: start + quote.length };
}

function alignedNear(layout: Layout, quote: string, words: readonly Span[]): Span | null {
  if (quote.length > maxAlignedLength) return null;
  const [best] = words
    .flatMap((word) => {
      const near = spansIn(tokensOf(layout), { start: word.start - quote.length, end: word.end + quote.length });
      return findQuote(near, quote, minQuoteSimilarity).filter((match) => overlap(match, word) > 0);
    })
    .sort((a, b) => b.similarity - a.similarity);
  return best ? withPunctuation(layout.text, best) : null;
}

/** The words that touch a place, nearest first. */
export function wordsAt(layout: Layout, { page, box: [x, y, width, height] }: Place): PlacedSpan[] {
  const dx = ({ box }: Place): number => Math.abs(box[0] + box[2] / 2 - x - width / 2);
  const dy = ({ box }: Place): number => Math.abs(box[1] + box[3] / 2 - y - height / 2);
  return wordsOnPage(layout, page)
    .filter((word) => dx(word) <= Math.max(width, word.box[2]) / 2 + maxShift)
    .filter((word) => dy(word) <= Math.max(height, word.box[3]) / 2 + maxShift)
    .sort((a, b) => dx(a) + dy(a) - dx(b) - dy(b));
}

/** The words of a PDF page in reading order, with their boxes as the page is displayed. */
export function wordsOnPage(layout: Layout, page: number): readonly PlacedSpan[] {
  return wordsOf(layout).byPage.get(page) ?? [];
}

interface Words {
  readonly all: readonly PlacedSpan[];
  readonly byPage: ReadonlyMap<number, PlacedSpan[]>;
}

const wordsOf = memoised((layout: Layout): Words => {
  const all = layout.lines.flatMap(({ page, words }) =>
    words.map(({ start, end, word }) => ({
      start,
      end,
      page: pdfPageOf(layout, page),
      box: displayedBox(layout, page, word.box),
    })),
  );
  return { all, byPage: Map.groupBy(all, ({ page }) => page) };
});

/** The Dice coefficient of the letter pairs, 0..1. Case, spacing and punctuation are ignored. */
export function bigramDice(one: string, other: string): number {
  const [left = [], right = []] = [one, other].map((text) => {
    const letters = ` ${textKey(text).replaceAll(' ', '')} `;
    return Array.from({ length: letters.length - 1 }, (_, i) => letters.slice(i, i + 2));
  });
  return diceCoefficient(left, right);
}
