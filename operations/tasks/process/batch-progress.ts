// Says how far the documents of an upload are. Null if there is no such batch.

import * as z from 'zod';
import { statusOfBatch } from '../../../pipeline/intake/batch-status.ts';
import { keys } from '../../../pipeline/store/objects/keys.ts';
import { defineTask } from '../task.ts';

export const batchProgress = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: async ({ store }, { batch }) =>
    (await store.stat(keys.run(batch))) === null ? null : statusOfBatch(store, batch),
});
