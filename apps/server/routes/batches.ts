// Routes for the status of a batch, once or as a stream of events.

import { Readable } from 'node:stream';
import * as z from 'zod';
import type { App, PlainApp, ServerContext } from '../app.ts';
import { batchStream, requireBatch } from '../batch-stream.ts';
import { HttpError } from '../http-errors.ts';
import { content, errorResponses } from '../responses.ts';
import { batchPath, batchStatus } from '../schemas.ts';

export function addBatches(app: App, context: ServerContext): void {
  app.get(
    '/v1/batches/:id',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'Get the status of a batch',
        params: batchPath,
        response: { 200: batchStatus, ...errorResponses },
      },
    },
    async ({ params: { id } }, reply) => reply.code(200).send(await requireBatch(context, id)),
  );
  addEvents(app.withTypeProvider(), context);
}

function addEvents(app: PlainApp, context: ServerContext): void {
  let open = 0;
  const summary = 'Stream batch progress as server-sent events';
  const description =
    'Events: `standing` (the batch status, at the start and periodically), `document` for each finished ' +
    'document, and `end` when all are finished. Event data is JSON.';
  const response = { 200: content('text/event-stream', z.string(), summary), ...errorResponses };
  app.get(
    '/v1/batches/:id/events',
    { config: { scope: 'read' }, schema: { summary, description, params: batchPath, response } },
    async (request, reply) => {
      const { id } = batchPath.parse(request.params);
      await requireBatch(context, id);
      if (open >= context.limits.streamsAtOnce)
        throw new HttpError('full', 'Too many event streams are in use.', context.limits.retryAfterSeconds);
      open += 1;
      const stream = Readable.from(batchStream(context, id));
      stream.once('close', () => {
        open -= 1;
      });
      return reply.header('cache-control', 'no-store').type('text/event-stream').send(stream);
    },
  );
}
