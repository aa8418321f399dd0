// Saves the organization, body and currency that a user gives for a delivery or for the whole archive.
import PQueue from 'p-queue';
import { type Defaults, editForDelivery } from '#catalogue/links/edits/organization-requests.ts';
import { appendEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary } from '#catalogue/location.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

interface Place {
  /** The ids of the delivered files. Default: all. */
  readonly files?: ReadonlySet<string | null>;
  /** The catalogue, if it is not the default one. */
  readonly catalogue?: string | null | undefined;
}

/** Each edit builds on the one before it, and an update imports several sources at once. */
const saves = new PQueue({ concurrency: 1 });

/** False if there is no such meeting, or if the same was saved for these files before. */
export const saveDefaults = (store: Store, defaults: Defaults, place: Place): Promise<boolean> =>
  saves.add(() => save(store, defaults, place));

async function save(store: Store, defaults: Defaults, { files, catalogue = null }: Place): Promise<boolean> {
  const file = catalogueFileOrTemporary(store, catalogue);
  await updateCatalogue({ store, file });
  const edits = await readEdits(store);
  const edit = await requireSnapshot(file, false, (db) => editForDelivery(db, edits, defaults, files));
  if (edit === null) return false;
  await appendEdit(store, edit);
  await updateCatalogue({ store, file, only: [] });
  return true;
}
