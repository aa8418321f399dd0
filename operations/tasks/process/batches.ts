// The progress and the documents of a batch.
import * as z from 'zod';
import { type BatchStatus, statusOfBatch } from '#pipeline/jobs/intake/batch-status.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { eventsOfRun } from '#pipeline/store/records/run-log.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { TaskContext } from '../../archive/context.ts';
import { defineTask } from '../task.ts';

/** Lists the ids of the documents that an upload has so far. */
export const batchDocuments = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: async ({ store }, { batch }): Promise<ReadonlySet<string>> => new Set((await filesOf(store, batch)).keys()),
});

/** Their names, by id. */
async function filesOf(store: Store, batch: string): Promise<Map<string, string>> {
  const names = new Map<string, string>();
  for await (const event of eventsOfRun(store, batch)) if (event.event === 'taken') names.set(event.id, event.name);
  return names;
}

async function statusWithUnpublished(context: TaskContext, batch: string): Promise<BatchStatus> {
  const status = await statusOfBatch(context.store, batch);
  if (!status.closed || status.left > 0 || status.documents === 0) return status;
  const { unpublishedAmong } = await import('../publication/unpublished.ts');
  const names = await filesOf(context.store, batch);
  const unpublished = await unpublishedAmong(context, names).catch((error: unknown) => {
    // While the privacy check fails, no output is written.
    if (error instanceof MinutebookError)
      return Array.from(names, ([id, name]) => ({ id, name, reason: 'damaged' as const }));
    throw error;
  });
  return { ...status, ...(unpublished.length > 0 && { unpublished }) };
}

/** Says how far the documents of an upload are. Null if there is no such batch. */
export const batchProgress = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: async (context, { batch }) =>
    (await context.store.stat(keys.run(batch))) === null ? null : statusWithUnpublished(context, batch),
});

/** The progress of one `enqueue` or upload. */
export const batchStatus = defineTask({
  input: z.strictObject({ batch: z.string() }),
  run: (context, { batch }) => statusWithUnpublished(context, batch),
});
