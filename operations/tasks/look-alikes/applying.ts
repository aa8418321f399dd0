// Applies a correction to its look-alikes, and undoes that.
import * as z from 'zod';
import { batchesIn, readLogs } from '#catalogue/look-alikes/logs.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { batchMark, lookAlike } from '#schemas/edits/look-alikes.ts';
import { documentId } from '../documents/stored.ts';
import { defineTask } from '../task.ts';
import { correctLookAlikes, newBatchId, undoLookAlikes } from './batches.ts';

/** Corrects look-alikes, as one batch that can be undone. */
export const applyLookAlikes = defineTask({
  input: z.strictObject({
    batch: batchMark.partial({ id: true }).describe('give the id to continue a batch'),
    lookAlikes: z.array(lookAlike).describe('as they were listed'),
    declined: z.array(lookAlike.shape.id).optional().describe('those that the check-up should not offer again'),
    author: z.string().optional(),
  }),
  async run(context, { batch: mark, author, ...choice }) {
    const batch = { ...mark, id: mark.id ?? newBatchId() };
    return {
      batch: batch.id,
      ...(await correctLookAlikes(context, { ...choice, batch, author: localAuthor(author) })),
    };
  },
});

/** Undoes a batch of corrected look-alikes, or of items that were made public. */
export const undoBatch = defineTask({
  input: z.strictObject({
    batch: z.string().optional().describe('default: the latest batch of look-alikes'),
    documents: z.array(documentId).optional().describe('default: all that the batch of look-alikes has changed'),
    author: z.string().optional(),
  }),
  async run(context, { batch, documents, author }) {
    const found = batch !== undefined && documents ? { id: batch, documents } : await findBatch(context, batch);
    return undoLookAlikes(context, found.id, found.documents, localAuthor(author));
  },
});

async function findBatch(
  { store, catalogue }: TaskContext,
  id: string | undefined,
): Promise<{ id: string; documents: readonly string[] }> {
  const batches = batchesIn(await readLogs(store, (use) => catalogue.read(false, use)));
  const batch = batches.find((each) => id === undefined || each.id === id);
  if (batch) return batch;
  throw new MinutebookError(
    'bad_args',
    'There are no such look-alikes to undo. `minutebook corrections list ID` shows the batch of each.',
  );
}
