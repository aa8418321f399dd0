// Undoes a batch of corrected look-alikes, or of items that were made public.

import * as z from 'zod';
import { batchesIn, readLogs } from '../../../catalogue/look-alikes/logs.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import type { TaskContext } from '../../archive/context.ts';
import { documentId } from '../documents/ids.ts';
import { defineTask } from '../task.ts';
import { undoLookAlikes } from './batches.ts';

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
