// Routes that list documents and failures, count them, and retry a failure.

import * as z from 'zod';
import { recurrences, recurrencesOf, recurrencesQuery } from '../../../catalogue/browse/disputes.ts';
import { documentPage, documentsQuery, meetingDates, meetingDatesOf } from '../../../catalogue/browse/documents.ts';
import { failurePage, failuresQuery, listFailures } from '../../../catalogue/browse/failures.ts';
import { overview, overviewOf } from '../../../catalogue/browse/overview.ts';
import { portable } from '../../../catalogue/portable.ts';
import { catalogueStatus } from '../../../operations/archive/catalogue-status.ts';
import { documentState } from '../../../pipeline/store/records/repository.ts';
import type { App, ServerContext } from '../app.ts';
import { isPublicRequest } from '../auth/hook.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { listInSteps } from './document-list.ts';
import { addQueryRoute } from './query-route.ts';

const config = { scope: 'read', hasPublicView: true } as const;

export function addArchiveRoutes(app: App, context: ServerContext): void {
  const { catalogue } = context;
  const schema = {
    summary: 'List documents by meeting date',
    querystring: documentsQuery,
    response: { 200: documentPage, ...errorResponses },
  };
  app.get('/v1/documents', { config, schema }, (request) =>
    listInSteps((use) => catalogue.read(isPublicRequest(request), use), request.query),
  );
  addQueryRoute(app, catalogue, {
    url: '/v1/meeting-dates',
    summary: "The dates of a file's meetings",
    query: z.strictObject({ file: documentPath.shape.id }),
    response: meetingDates,
    hasPublicView: false,
    run: (db, { file }) => meetingDatesOf(db, file),
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/disputes',
    summary: 'List the documents in which a dispute recurs',
    query: recurrencesQuery,
    response: recurrences,
    hasPublicView: false,
    run: recurrencesOf,
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/failures',
    summary: 'List failed documents, with advice',
    query: failuresQuery,
    response: failurePage,
    hasPublicView: false,
    run: listFailures,
  });
  app.get(
    '/v1/catalogue',
    // The app polls this route, which would flood the log.
    {
      config,
      logLevel: 'error',
      schema: { summary: 'The status of the catalogue', response: { 200: catalogueStatus, ...errorResponses } },
    },
    async (request, reply) => reply.code(200).send(await catalogue.status(isPublicRequest(request))),
  );
  const counts = {
    summary: 'Count documents, and meetings per body and year',
    response: { 200: overview, ...errorResponses },
  };
  app.get('/v1/overview', { config, schema: counts }, (request) =>
    catalogue.read(isPublicRequest(request), portable(overviewOf, isPublicRequest(request))),
  );
  addRetry(app, context);
}

function addRetry(app: App, { store, rebuilder, configuration }: ServerContext): void {
  const schema = {
    summary: 'Process a failed document again',
    description: "Uses the server's options and limits. Responds when it is done, with the error if it failed again.",
    params: documentPath,
    response: { 204: z.undefined(), ...errorResponses },
  };
  app.post('/v1/documents/:id/retry', { config: { scope: 'write' }, schema }, async ({ params: { id } }, reply) => {
    const { originalSize, record } = await documentState(store, id);
    if (originalSize === null) throw new HttpError('not_found', 'There is no such document.');
    // A document that has a record keeps the options of its import.
    await rebuilder.rebuild(id, record === null ? configuration : undefined);
    return reply.code(204).send();
  });
}
