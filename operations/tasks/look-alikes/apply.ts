// Corrects look-alikes, as one batch that can be undone.

import * as z from 'zod';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { batchMark, lookAlike } from '../../../schemas/edits/look-alikes.ts';
import { defineTask } from '../task.ts';
import { correctLookAlikes, newBatchId } from './batches.ts';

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
