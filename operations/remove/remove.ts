// Removes files from the store, the catalogue and the change feed.
import { catalogueFileOf } from '#catalogue/location.ts';
import { purgeCatalogue } from '#catalogue/purge.ts';
import { openChangeFeed } from '#exports/changes/feed.ts';
import { deleteSiteCaches } from '#exports/site/documents/cache.ts';
import type { Protect } from '#pipeline/public/protected-store.ts';
import { removeProfile } from '#pipeline/stages/profiles/repository.ts';
import { noteEdit } from '#pipeline/store/edits/recent.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { forgetProblemsOf } from '../updates/places.ts';
import { type HandOverOptions, handOver } from './hand-over.ts';
import type { RemovalPlan } from './plan.ts';

export interface RemovalOptions extends HandOverOptions {
  /** Confirms that the other meetings of a volume go too. */
  readonly wholeFile?: boolean | undefined;
  readonly keepProfiles?: boolean | undefined;
  /** A catalogue to purge besides the store's default one. */
  readonly catalogue?: string | undefined;
}

/** Each plan is stored until its last step is done, and every step can be repeated. */
export async function removeFiles(
  store: Store,
  plans: readonly RemovalPlan[],
  options: RemovalOptions,
  protect: Protect,
): Promise<void> {
  const volume = plans.find(({ documents }) => documents.length > 1);
  if (volume && !options.wholeFile)
    throw new MinutebookError(
      'bad_args',
      `The file ${volume.file.slice(0, 12)} holds ${volume.documents.length} meetings, which can only be removed together. ` +
        'Confirm that with --whole-file (wholeFile in the API).',
    );
  await handOver(store, plans, protect, options);
  const feed = openChangeFeed(store);
  // A document gets a tombstone only if the journal knows it. A damaged record must not prevent a removal.
  await orCorruption(feed.head());
  // Earlier versions come last in the plans, and go first, so that an interruption does not bring one back.
  for (const plan of plans.toReversed()) await eraseFromStore(store, plan, options);
  await orCorruption(feed.head());
  for (const file of catalogueFiles(store, options)) {
    await purgeCatalogue(
      store,
      file,
      plans.flatMap(({ documents }) => documents),
    );
    deleteSiteCaches(file);
  }
  for (const { file } of plans) await store.delete(keys.pendingRemoval(file));
}

async function eraseFromStore(store: Store, plan: RemovalPlan, { keepProfiles }: RemovalOptions): Promise<void> {
  for (const id of plan.documents) await store.putIfAbsent(keys.removed(id), new Uint8Array());
  await deleteFile(store, plan.file);
  await noteEdit(store, plan.file);
  await forgetProblemsOf(store, [plan.file, ...plan.documents]);
  for (const profile of keepProfiles ? [] : plan.profiles) {
    await removeProfile(store, profile);
    await store.delete(keys.profile(profile.hash));
  }
  await store.delete(keys.lastReport);
  for await (const { key } of store.list('runs/', { strays: true })) await store.redact(key, plan.file);
}

function catalogueFiles(store: Store, { catalogue }: RemovalOptions): Set<string> {
  const named = catalogue === undefined ? [] : [catalogueFileOf(store, catalogue)];
  try {
    return new Set([catalogueFileOf(store, null), ...named]);
  } catch {
    // Without a cache folder, an S3 store has no default catalogue.
    return new Set(named);
  }
}
