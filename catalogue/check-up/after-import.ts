// The check-up after an import. It updates the store's own catalogue, which later commands and the app then find ready.

import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { requireSnapshot } from '../live/snapshot.ts';
import { catalogueFileOrTemporary } from '../location.ts';
import { type UpdateOptions, updateCatalogue } from '../update.ts';
import { checkUpOfStore } from './check-up.ts';
import type { CheckUp } from './schema.ts';

/** Null, without reading a record, if the store has more than `maxDocuments`. `onProgress` may throw to stop it. */
export async function updatedCheckUp(
  store: Store,
  maxDocuments: number,
  onProgress: NonNullable<UpdateOptions['onProgress']>,
): Promise<CheckUp | null> {
  let documents = 0;
  for await (const _ of currentRecords(store)) if (++documents > maxDocuments) return null;
  const { file } = await updateCatalogue({ store, file: catalogueFileOrTemporary(store, null), onProgress });
  return checkUpOfStore(store, async (use) => {
    return requireSnapshot(file, false, use);
  });
}
