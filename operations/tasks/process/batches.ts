// The progress and the documents of a batch.
import * as z from 'zod';
import { statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { eventsOfRun } from '#pipeline/store/records/run-log.ts';
import { defineTask } from '../task.ts';

/** Lists the ids of the documents that an upload has so far. */
export const batchDocuments = defineTask({
  input: z.strictObject({ batch: z.string() }),
  async run({ store }, { batch }): Promise<ReadonlySet<string>> {
    const ids = new Set<string>();
    for await (const event of eventsOfRun(store, batch)) if (event.event === 'taken') ids.add(event.id);
    return ids;
  },
});

/** Says how far the documents of an upload are. Null if there is no such batch. */
export const batchProgress = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: async ({ store }, { batch }) =>
    (await store.stat(keys.run(batch))) === null ? null : statusOfBatch(store, batch),
});

/** The progress of one `enqueue` or upload. */
export const batchStatus = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: ({ store }, { batch }) => statusOfBatch(store, batch),
});
