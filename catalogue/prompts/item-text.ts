// Finds the whole text of an item without the layout of its pages.
import { firstOffset } from '#extractors/annotations/spans.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';

/** From its heading to the next one, or to the page furniture, which follows a form feed in the canonical text. */
export function textOfItem({ items }: MinutesRecord, item: Item, text: string): Span {
  const start = firstOffset(item.evidence);
  const later = items.map(({ evidence }) => firstOffset(evidence)).find((next) => next > start);
  const furniture = text.indexOf('\f', start);
  return { start, end: Math.min(later ?? Infinity, furniture < 0 ? text.length : furniture) };
}
