// Routes that list documents and failures, count them, and retry a failure.

import * as z from 'zod';
import { recurrences, recurrencesQuery } from '#catalogue/browse/disputes.ts';
import { documentPage, documentsQuery, meetingDates } from '#catalogue/browse/documents.ts';
import { failurePage, failuresQuery } from '#catalogue/browse/failures.ts';
import { overview } from '#catalogue/browse/overview.ts';
import { catalogueStatus } from '#operations/archive/catalogue-status.ts';
import { rejectedFile } from '#pipeline/jobs/intake/files/rejected.ts';
import { organizationFilter } from '#schemas/organization.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';
import { addDeliveryRoutes } from './delivery-routes.ts';

const config = { scope: 'read', hasPublicView: true } as const;

export function addArchiveRoutes(app: App, context: ServerContext): void {
  const { archive } = context;
  addTaskRoute(app, archive, {
    url: '/v1/documents',
    summary: 'List documents by meeting date',
    query: documentsQuery,
    response: documentPage,
    hasPublicView: true,
    task: 'documents',
  });
  addTaskRoute(app, archive, {
    url: '/v1/meeting-dates',
    summary: "The dates of a file's meetings",
    query: z.strictObject({ file: documentPath.shape.id }),
    response: meetingDates,
    task: 'meetingDatesOfFile',
  });
  addTaskRoute(app, archive, {
    url: '/v1/disputes',
    summary: 'List the documents in which a dispute recurs',
    query: recurrencesQuery,
    response: recurrences,
    task: 'disputeRecurrences',
  });
  addTaskRoute(app, archive, {
    url: '/v1/failures',
    summary: 'List failed documents, with advice',
    query: failuresQuery,
    response: failurePage,
    task: 'failedDocuments',
  });
  app.get(
    '/v1/rejected-files',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'List the files that were rejected before they became documents',
        response: { 200: z.object({ rejected: z.array(rejectedFile) }), ...errorResponses },
      },
    },
    async () => {
      const { rejected } = await archive.run('failures', { onlyRejected: true });
      // A text that nobody asked for was skipped, and has not failed.
      return { rejected: rejected.filter(({ reason }) => reason !== 'text') };
    },
  );
  app.get(
    '/v1/catalogue',
    // The app polls this route, which would flood the log.
    {
      config,
      logLevel: 'error',
      schema: { summary: 'The status of the catalogue', response: { 200: catalogueStatus, ...errorResponses } },
    },
    async (request, reply) =>
      reply.code(200).send(await archive.run('catalogueStatus', { public: isPublicRequest(request) })),
  );
  addTaskRoute(app, archive, {
    url: '/v1/overview',
    summary: 'Count documents, and meetings per body and year',
    query: z.object({ organization: organizationFilter }),
    response: overview,
    hasPublicView: true,
    task: 'overview',
  });
  addRetry(app, context);
  addDeliveryRoutes(app, context);
}

function addRetry(app: App, { archive, configuration }: ServerContext): void {
  const schema = {
    summary: 'Process a failed document again',
    description: "Uses the server's options and limits. Responds when it is done, with the error if it failed again.",
    params: documentPath,
    response: { 204: z.undefined(), ...errorResponses },
  };
  app.post('/v1/documents/:id/retry', { config: { scope: 'write' }, schema }, async ({ params: { id } }, reply) => {
    if ((await archive.run('retryDocument', { id, configuration })) === null)
      throw new HttpError('not_found', 'There is no such document.');
    return reply.code(204).send();
  });
}
