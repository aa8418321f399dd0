// The segmented document → the sentences that may say when and where the meeting was held, opened and closed.

import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { meetingThresholds as t } from '#extractors/parse/meeting/thresholds.ts';
import { type WordKeys, wordKeysWithin } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';

export interface Passage {
  readonly span: Span;
  /** Its folded text with the keys of its words: a dozen matchers search it. */
  readonly keys: WordKeys;
  readonly place: 'opening' | 'closing';
  /** In the head, or the very first sentence of the first item: speaks of the meeting itself. */
  readonly lead: boolean;
  /** The sentence or cell behind: a label such as "Adjournment" may stand before its time. */
  readonly after: Span | null;
}

/** Up to an offset: sentences of the head and the first items (opening) and of the last items and the tail (closing), in printed order. */
export function passagesOf(segmented: Segmented, end: number = segmented.layout.bodyEnd): Passage[] {
  const { head } = segmented;
  const items = segmented.items.filter((item) => item.heading.start < end).map((item) => upTo(item, end));
  const tail = { start: Math.min(segmented.tail.start, end), end: Math.min(segmented.tail.end, end) };
  const opening = [head, ...items.slice(0, t.openingItems).map(firstText)];
  const closing = [...items.slice(-t.closingItems).map(lastText), tail];
  return [
    ...opening.flatMap((span, i) =>
      sentences(segmented, span, 'opening', i === 0 ? 'all' : i === 1 ? 'first' : 'none'),
    ),
    ...closing.flatMap((span) => sentences(segmented, span, 'closing', 'none')),
  ];
}

function upTo(item: ItemSegment, end: number): ItemSegment {
  return { ...item, body: { start: Math.min(item.body.start, end), end: Math.min(item.body.end, end) } };
}

/** Heading and text of an item, as far as a passage goes. */
function firstText(item: ItemSegment): Span {
  return { start: item.heading.start, end: Math.min(item.body.end, item.heading.start + t.passageChars) };
}

/** The heading and the last words of an item. */
function lastText(item: ItemSegment): Span {
  const long = item.body.end - item.heading.start > t.passageChars;
  return { start: long ? item.body.end - t.passageChars : item.heading.start, end: item.body.end };
}

function sentences(
  segmented: Segmented,
  span: Span,
  place: Passage['place'],
  lead: 'all' | 'first' | 'none',
): Passage[] {
  const { layout, folded, lexicon } = segmented;
  const cut =
    place === 'opening' ? { start: span.start, end: Math.min(span.end, span.start + 2 * t.passageChars) } : span;
  const spans = sentencesIn(layout.text, cut, lexicon);
  return spans.map((sentence, i) => ({
    span: sentence,
    keys: wordKeysWithin(folded, sentence.start, sentence.end),
    place,
    lead: lead === 'all' || (lead === 'first' && i === 0),
    after: spans[i + 1] ?? null,
  }));
}
