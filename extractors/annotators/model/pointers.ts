// Resolves a model's pointers to spans of the canonical text.
//
//   12     12-14     12|Ada Finch     12-14|It was agreed|by next May

import { resolveAnchor } from '#extractors/annotations/anchor.ts';
import { correspondingWords } from '#extractors/annotations/other-reading.ts';
import { findQuote, tokenize, tokensOf } from '#extractors/annotations/quotes.ts';
import { hull, overlap, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AnsweredPart } from '#schemas/assist/model.ts';

/** A block of a request, where it is now and as the model saw it. Null if it is no longer found. */
type PlacedBlock = (Span & { readonly run: number; readonly quote?: string }) | null;

export interface Pointers {
  /** Null, and counted as dropped, if the pointer does not anchor. Of words that recur, it takes those closest to `near` that are not `taken`. */
  resolve(pointer: string, near?: readonly Span[], taken?: readonly Span[]): Span | null;
  /** For a pointer that only refers to another, and so is not counted. */
  locate(pointer: string): Span | undefined;
  /** Counts a name, number or value that the caller looked for. */
  counted<Found>(found: Found | null | undefined): Found | null;
}

export interface PointerCounts {
  anchored: number;
  dropped: number;
}

/** Admits an OCR error in each word, but not half of a name. */
const minSimilarity = 0.69;
const maxPointerLength = 2000;

export function placeBlocks(layout: Layout, runs: AnsweredPart['runs']): PlacedBlock[] {
  return runs.flatMap((anchors, run) =>
    anchors.map((anchor) => {
      const span = anchor && resolveAnchor(layout, anchor);
      return span && { ...span, run, quote: anchor.quote };
    }),
  );
}

export function pointersInto(layout: Layout, blocks: readonly PlacedBlock[], counts: PointerCounts): Pointers {
  const counted: Pointers['counted'] = (found) => {
    counts[found ? 'anchored' : 'dropped'] += 1;
    return found ?? null;
  };
  return {
    counted,
    locate: (pointer) => spanOf(pointer, layout, blocks, ([first]) => first),
    resolve: (pointer, near = [], taken = []) =>
      counted(spanOf(pointer, layout, blocks, (found) => nearest(found, near, taken))),
  };
}

function spanOf(
  pointer: string,
  layout: Layout,
  blocks: readonly PlacedBlock[],
  choose: (found: readonly Span[]) => Span | undefined,
): Span | undefined {
  const parts = pointer.split('|').map((part) => part.trim());
  // A bullet or a dash at one end of a passage is the edge of its block.
  const [range = '', opening = '', closing] = parts.map((part) =>
    parts.length > 2 && /^[\p{P}•]{1,9}$/u.test(part) ? '' : part,
  );
  const [, from, to = from] = /^#?(\d{1,5})(?:-#?(\d{1,5}))?$/u.exec(range) ?? [];
  const [first, last] = [blocks[Number(from) - 1], blocks[Number(to) - 1]];
  // A range over withheld text would copy that text into an open fact.
  if (!first || !last || first.run !== last.run) return undefined;
  if (first.start > last.start || pointer.length > maxPointerLength) return undefined;
  const whole = { start: first.start, end: last.end };
  // A quote may run over the edge of its block, as where a page ends between a figure and its currency.
  const neighbours = [blocks[Number(from) - 2], blocks[Number(to)]].filter((block) => block?.run === first.run);
  const around = hull([whole, ...neighbours.flatMap((block) => block ?? [])]);
  const find = (quote: string): Span[] => {
    const found = findWords(layout, whole, quote);
    if (found.length > 0) return found;
    const reread = blocks
      .slice(Number(from) - 1, Number(to))
      .flatMap((block) => (block ? respelled(layout, block, quote) : []));
    return reread.length > 0 ? reread : findWords(layout, around, quote).filter((span) => overlap(span, whole) > 0);
  };
  const head = opening === '' ? whole : choose(find(opening));
  if (!head || closing === undefined) return head;
  const minEnd = Math.max(last.start + 1, opening === '' ? 0 : head.end);
  const tails = closing === '' ? [whole] : find(closing);
  // The range may name a block too many.
  const tail = tails.find(({ end }) => end >= minEnd) ?? tails.findLast(({ end }) => end >= head.end);
  return tail && { start: head.start, end: tail.end };
}

/** The first, if several are equally near. */
function nearest(found: readonly Span[], near: readonly Span[], taken: readonly Span[]): Span | undefined {
  const free = found.filter((span) => sharedLength([span], taken) === 0);
  const distance = ({ start, end }: Span): number =>
    Math.min(Number.MAX_SAFE_INTEGER, ...near.map((other) => Math.max(0, other.start - end, start - other.end)));
  return (free.length > 0 ? free : found).toSorted((a, b) => distance(a) - distance(b))[0];
}

/** Where words that the model quoted from a block are now, if OCR has read the block differently since. */
function respelled(layout: Layout, block: NonNullable<PlacedBlock>, quote: string): Span[] {
  const now = sliceOf(layout.text, block);
  const { quote: seen = now } = block;
  const start = seen.indexOf(quote);
  if (start < 0 || now === seen) return [];
  const span = correspondingWords(seen, { start, end: start + quote.length }, now);
  return span ? [{ start: block.start + span.start, end: block.start + span.end }] : [];
}

/** The public view judges a name by its first line, so a name must not run on into another item. */
export function crossesHeading({ start, end }: Span, { items }: Segmented): boolean {
  return items.some(({ heading }) => start < heading.start && heading.start < end);
}

/** The best matches of a quote within a span, in printed order. */
export function findWords(layout: Layout, within: Span, quote: string): Span[] {
  const words = tokenize(quote.slice(0, maxPointerLength));
  const matches = findQuote(spansIn(tokensOf(layout), within), quote.slice(0, maxPointerLength), minSimilarity);
  const best = matches.reduce((max, { similarity }) => Math.max(max, similarity), 0);
  const [before, after] = [quote.slice(0, words[0]?.start), quote.slice(words.at(-1)?.end)];
  const spans = matches
    .filter(({ similarity }) => similarity === best)
    .map(({ start, end }) => ({
      start: layout.text.endsWith(before, start) ? start - before.length : start,
      end: layout.text.startsWith(after, end) ? end + after.length : end,
    }));
  const literal = spans.filter(({ start, end }) => layout.text.slice(start, end) === quote);
  return literal.length > 0 ? literal : spans;
}
