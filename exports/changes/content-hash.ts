// Hashes the items of a record, so that the feed can report which of them changed.
import { hash } from 'node:crypto';
import { garbledPages } from '#extractors/privacy/closures/unchecked.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { itemLine } from '../ndjson/item-line.ts';

/**
 * By item id, a hash of all that an index of items may show of it: the item with its meeting, as it is and as the public
 * sees it. So an item changes when another one closes it, or when one that was closed is opened again.
 * `restricted` receives the ids of those that the public does not see whole.
 */
export function itemHashes(record: MinutesRecord, restricted?: Set<string>): ReadonlyMap<string, string> {
  const { masks, maskedQuotes } = record.review ?? {};
  // Applying masks needs the text. Instead, every item changes with them, and with the release of a garbled page.
  const masking = (masks ? JSON.stringify([masks, maskedQuotes]) : '') + garbledPages(record).join();
  const shown = publicView(
    record.review ? { ...record, review: { ...record.review, masks: undefined } } : record,
  ).record;
  const open = new Map(shown?.items.map((item) => [item.id, JSON.stringify(itemLine(shown, item))]));
  return new Map(
    record.items.map((item) => {
      const whole = JSON.stringify(itemLine(record, item));
      const seen = open.get(item.id);
      if (seen !== whole) restricted?.add(item.id);
      // Most items are the same for everyone; their text is hashed once.
      return [item.id, digest(masking + (seen === whole ? `open ${whole}` : `part ${seen ?? ''}\n${whole}`))];
    }),
  );
}

/** Records come out of their schema with their keys in one order, so the plain JSON is canonical. */
function digest(json: string): string {
  return hash('sha256', json);
}
