// Checks whether the text layer that OCR replaces had its words where OCR finds them. Masks rely on that.
import { isSameInk } from '#extractors/annotations/scan-places.ts';
import { scanLayer } from '#extractors/judgement/scan-layer.ts';
import type { PageModel } from '#schemas/pages.ts';

/** Of the words with at least `length` characters that both have, at least `count` and this `share` must be in place. */
const agreement = { length: 3, count: 5, share: 0.95 } as const;

/** `before` and `after` are the page before and after OCR. */
export function hasMovedLayer(before: PageModel, after: PageModel): boolean {
  const layer = scanLayer(before);
  if (layer.length === 0 || scanLayer(after).length > 0) return false;
  const read = Map.groupBy(after.words, ({ text }) => text);
  const shared = layer.filter(({ text }) => text.length >= agreement.length && read.has(text));
  const inPlace = shared.filter(({ text, box }) => read.get(text)?.some((word) => isSameInk(word.box, box)));
  return inPlace.length < Math.max(agreement.count, agreement.share * shared.length);
}
