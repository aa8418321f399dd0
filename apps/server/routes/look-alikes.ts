// Routes that list the look-alikes of corrections, correct them and undo that. They have no public view.

import * as z from 'zod';
import { applyLookAlikes } from '#operations/tasks/look-alikes/applying.ts';
import { batchMark, batchResult, lookAlike, offer } from '#schemas/edits/look-alikes.ts';
import type { App, ServerContext } from '../app.ts';
import { authorOf } from '../auth/hook.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from '../task-route.ts';

const { document } = lookAlike.shape;
const { lookAlikes, declined } = applyLookAlikes.input.shape;

const offerQuery = z
  .strictObject({ document: document.optional(), number: z.coerce.number().int().positive().optional() })
  .refine(
    (query) => !query.document === !query.number,
    'Give both a document and the number of its correction, or neither',
  );

const batchRequest = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.literal('correct'),
    batch: batchMark,
    lookAlikes: lookAlikes.max(1000),
    declined,
  }),
  z.strictObject({ action: z.literal('undo'), batch: batchMark, documents: z.array(document).max(1000) }),
]);
export type BatchRequest = z.infer<typeof batchRequest>;

export function addLookAlikes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/look-alikes',
    scope: 'review',
    summary: 'Other places that one correction fits, or that any earlier correction fits',
    query: offerQuery,
    response: offer,
    input: ({ document, number }) => ({ source: document && number ? { document, number } : undefined }),
    task: 'lookAlikes',
  });
  app.post(
    '/v1/look-alikes',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Correct look-alikes, or undo that',
        description: 'Each meeting is read again, so send a large batch in several requests.',
        body: batchRequest,
        response: { 200: batchResult, ...errorResponses },
      },
    },
    async (request) => {
      const [{ body }, author] = [request, authorOf(request)];
      if (body.action === 'undo')
        return archive.run('undoBatch', { batch: body.batch.id, documents: body.documents, author });
      const { action, ...choice } = body;
      const { batch, ...result } = await archive.run('applyLookAlikes', { ...choice, author });
      return result;
    },
  );
}
