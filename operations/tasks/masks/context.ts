// Finds places that wait for a decision, each with the text around it.

import type { Span } from '../../../extractors/text/offsets.ts';
import { sliceOf } from '../../../extractors/text/span.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { listDocuments, readRecord, readText } from '../../../pipeline/store/records/repository.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import type { DamagedDocument } from '../documents/damaged.ts';
import { unlessDamaged } from '../documents/damaged.ts';
import { byPrefix } from '../documents/ids.ts';

/** Characters shown on each side of a place. */
const contextLength = 40;

export const oneOrAll = byPrefix.partial();

/** The places that `placesOf` finds in one document or in all, each with the text around it. */
export async function placesInContext<Place extends Span>(
  store: Store,
  prefix: string | undefined,
  placesOf: (record: MinutesRecord) => readonly Place[],
): Promise<{ places: (Place & { id: string; context: string })[]; damaged: DamagedDocument[] }> {
  const damaged: DamagedDocument[] = [];
  const found: (Place & { id: string; context: string })[] = [];
  for await (const { id, record: ref } of listDocuments(store, prefix && (await findCorrections(store, prefix)).id)) {
    const read = async (): Promise<void> => {
      const record = (await readRecord(store, ref))?.record;
      if (!ref || !record || placesOf(record).length === 0) return;
      const text = Buffer.from(await readText(store, record, ref.version)).toString();
      for (const place of placesOf(record)) {
        const before = text.slice(Math.max(0, place.start - contextLength), place.start);
        const context = `${before}[${sliceOf(text, place)}]${text.slice(place.end, place.end + contextLength)}`;
        found.push({ id, ...place, context: context.replaceAll(/\s+/gu, ' ') });
      }
    };
    await unlessDamaged(id, read(), damaged);
  }
  return { places: found, damaged };
}
