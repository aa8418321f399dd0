// Stage: puts the original file in the store, and checks a copy that is already there.

import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { isIntact, keepOriginal } from '#pipeline/store/originals/original.ts';
import { storePath } from '#pipeline/store/originals/stored-path.ts';
import { labelOf } from '#pipeline/system/config/stage-versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Stage } from './stage.ts';

/**
 * First stage: puts the bytes in the store unless they are there, and hands on the stored copy where it is a file.
 * A stored copy that has been damaged is replaced if the bytes come from elsewhere; otherwise it is `store_corrupt`.
 */
export const intake: Stage<Original, Original> = {
  ...labelOf('intake'),
  async run(original, { store, note, changedOnly }) {
    // An update works from the caches, and hashing a scanned volume would delay every correction.
    if (changedOnly) return original;
    const key = keys.original(original.sha256);
    const kept = store.filePath(key);
    const path = kept ?? original.path;
    await storePath(store, original);
    if (original.stored === true || original.path === kept) await demandIntact(store, original);
    else if ((await keepOriginal(store, original)) === 'present' && !(await isIntact(store, original.sha256))) {
      note('The stored PDF was damaged; it was replaced by the one at hand.');
      await store.delete(key);
      await keepOriginal(store, original);
    }
    return { ...original, path };
  },
};

async function demandIntact(store: Store, { sha256 }: Original): Promise<void> {
  if (await isIntact(store, sha256)) return;
  throw new MinutebookError('store_corrupt', 'The stored PDF is missing or is not the one that was imported.');
}
