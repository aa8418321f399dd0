// Finds the masked lines of a scan by their place, for a page that is read differently than when the mask was made.

import { resolveAnchor, wordsOnPage } from '#extractors/annotations/anchor.ts';
import { boxesAlong, isSameInk, keepsPlace } from '#extractors/annotations/scan-places.ts';
import { overlap } from '#extractors/annotations/spans.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { MaskedArea } from '#schemas/record.ts';

export interface MaskedInk {
  /** The words on it, besides those that still read like the quote. */
  readonly words: Span[];
  /** It may hold ink in which no word is read now. */
  readonly area: MaskedArea;
}

export function pageOf({ pdfPages }: Layout, { page }: Anchor): PageModel | undefined {
  return pdfPages.find(({ number }) => number === page);
}

/** `anchor` lies in one line. Null if the line is unchanged, or if the places of its page cannot be trusted. */
export function maskedInk(layout: Layout, anchor: Anchor): MaskedInk | null {
  if (!keepsPlace(pageOf(layout, anchor), anchor.box)) return null;
  const { page, box: first, last, quote } = anchor;
  const all = wordsOnPage(layout, page);
  const span = resolveAnchor(layout, anchor);
  const quoted = span && sliceOf(layout.text, span) === quote ? span : null;
  if (quoted && [first, last.box].every((end) => all.some(({ box }) => box.join() === end.join()))) return null;
  const boxes = boxesAlong(first, last.box);
  const words = all
    .filter((word) => !(quoted && overlap(quoted, word) > 0) && boxes.some((box) => isSameInk(box, word.box)))
    .map(({ start, end }) => ({ start, end }));
  return { words, area: { page, first, last: last.box } };
}
