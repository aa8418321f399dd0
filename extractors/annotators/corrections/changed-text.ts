// Finds the text that corrections of lines have changed after another correction was made.

import { wordsAt } from '#extractors/annotations/anchor.ts';
import { isSameInk, keepsPlace } from '#extractors/annotations/scan-places.ts';
import { hull, overlap } from '#extractors/annotations/spans.ts';
import { enclosing, type Layout } from '#extractors/layout/model.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Anchor } from '#schemas/edits/anchor.ts';
import type { Target } from '#schemas/edits/correction.ts';
import { pageOf } from './masked-ink.ts';

export interface ChangedText {
  /** The paragraphs with a changed word. */
  readonly blocks: readonly Span[];
  /** Where the target is now, if its words have changed or are gone; otherwise null. */
  placeOf(target: Target, changed?: readonly Span[]): Span[] | null;
}

/** `corrected` are the lines that were corrected after correction `number`. */
export function changedSince(layout: Layout, number: number, corrected: readonly Anchor['last'][]): ChangedText {
  const pages = corrected.map(({ page }) => page);
  const lines = pages.length > 0 ? layout.lines : [];
  const words = lines.flatMap((line) => line.words).filter(({ word }) => (word.corrected ?? 0) > number);
  // On a scan, words that no corrected line touches differ only because OCR reads them differently now.
  const mayBeCorrected = (anchor: Anchor | undefined): boolean => {
    if (!anchor || anchor.page !== anchor.last.page || !keepsPlace(pageOf(layout, anchor), anchor.box)) return true;
    const [, top, , height] = enclosing([anchor.box, anchor.last.box]);
    return corrected.some(({ page, box }) => page === anchor.page && isSameInk(box, [box[0], top, box[2], height]));
  };
  return {
    blocks: layout.blocks.filter((block) => words.some((word) => overlap(block, word) > 0)),
    placeOf({ anchors }, changed = words) {
      if (!anchors.some(({ page, last }) => pages.some((each) => page <= each && each <= last.page))) return null;
      const spans = anchors.map((anchor) =>
        hull([anchor, anchor.last].flatMap((end) => wordsAt(layout, end).slice(0, 1))),
      );
      const isChanged = (span: Span, i: number): boolean =>
        changed.some((each) => overlap(each, span) > 0) ||
        (!layout.text.slice(span.start, span.end).includes(anchors[i]?.quote ?? '') && mayBeCorrected(anchors[i]));
      return spans.some(isChanged) ? spans : null;
    },
  };
}
