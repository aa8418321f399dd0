// Routes for the review queue, and for learning, applying and rolling back a profile.
import * as z from 'zod';
import { learningJob, reviewQueue } from '#schemas/learning/teaching.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';

const config = { scope: 'review' } as const;
const params = z.object({ id: z.string().max(100) });
const started = { 202: learningJob, ...errorResponses };

export function addTeaching(app: App, { services: { learning: jobs } }: ServerContext): void {
  app.get(
    '/v1/review-queue',
    {
      config,
      schema: {
        summary: 'The templates and documents that are most worth reviewing',
        querystring: z.object({ limit: z.coerce.number().int().min(1).max(100_000).default(20) }),
        response: { 200: reviewQueue, ...errorResponses },
      },
    },
    ({ query }) => jobs.queue(query.limit),
  );
  app.post(
    '/v1/learning',
    {
      config,
      schema: {
        summary: "Learn and preview a profile from the reviewed documents of a document's template",
        body: z.strictObject({
          document: documentPath.shape.id,
          leaveOut: z
            .array(documentPath.shape.id)
            .optional()
            .describe('documents to neither learn from nor apply it to; the default is those that are left out now'),
        }),
        response: started,
      },
    },
    async ({ body }, reply) => reply.code(202).send(jobs.learn(body)),
  );
  app.get(
    '/v1/learning/:id',
    {
      config,
      schema: {
        summary: 'The progress and preview of a job',
        params,
        response: { 200: learningJob, ...errorResponses },
      },
    },
    (request) => jobs.get(request.params.id),
  );
  app.post(
    '/v1/learning/:id/apply',
    { config, schema: { summary: 'Store the learned profile and update its documents', params, response: started } },
    async (request, reply) => reply.code(202).send(await jobs.apply(request.params.id)),
  );
  app.post(
    '/v1/profiles/:hash/rollback',
    {
      config,
      schema: {
        summary: 'Return to the previous version of a profile, or to none, and update its documents',
        params: z.object({ hash: z.hash('sha256') }),
        response: started,
      },
    },
    async (request, reply) => reply.code(202).send(await jobs.rollBack(request.params.hash)),
  );
}
