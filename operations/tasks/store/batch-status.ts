// The progress of one `enqueue` or upload.
import * as z from 'zod';
import { statusOfBatch } from '../../../pipeline/intake/batch-status.ts';
import { defineTask } from '../task.ts';

export const batchStatus = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: ({ store }, { batch }) => statusOfBatch(store, batch),
});
