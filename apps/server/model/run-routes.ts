// Routes that estimate, send, retry, cancel and undo a run of the language model. A server keeps its latest runs.

import * as z from 'zod';
import { maxListed } from '#operations/services/model/runs.ts';
import {
  latestRun,
  type RunRequest,
  runDocumentList,
  runRequest,
  runStatus,
} from '#operations/services/model/schemas.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';

const config = { scope: 'review' } as const;
const params = z.object({ id: z.uuid() });

/** On a shared server, only its operator decides that images or later uploads are sent. */
function checkAllowed(request: RunRequest, context: ServerContext): void {
  const { choice } = context.services.model;
  const { document, uploads, modelReads, learnProfiles, filter, largestSums, transcribe } = request;
  if (document && (uploads || modelReads || learnProfiles || filter || largestSums || transcribe))
    throw new MinutebookError(
      'bad_args',
      'With `document`, leave out uploads, modelReads, learnProfiles, filter, largestSums and transcribe.',
    );
  if (document?.pages && !context.isLocal && !choice.transcribe)
    throw new HttpError('no_scope', 'This server was not started with --transcribe.');
  if (transcribe && !context.isLocal && ![transcribe, 'all'].includes(choice.transcribe ?? ''))
    throw new HttpError('no_scope', `This server was not started with --transcribe ${transcribe}.`);
  if (uploads && context.model) throw new HttpError('no_scope', 'On this server, uploads follow --model-reads.');
}

export function addRunRoutes(app: App, context: ServerContext): void {
  const { model } = context.services;
  const { runs } = model;
  const response = { 200: runStatus, ...errorResponses };
  app.get(
    '/v1/model/runs',
    { config, schema: { summary: 'The latest run of the model', response: { 200: latestRun, ...errorResponses } } },
    async () => ({ run: runs.latest }),
  );
  app.post(
    '/v1/model/runs',
    { config, schema: { summary: 'Estimate a run of the model. Nothing is sent', body: runRequest, response } },
    async ({ body }) => {
      model.requireModel();
      checkAllowed(body, context);
      if (body.document) await requireRecord(context, body.document.id);
      return runs.estimate(body);
    },
  );
  app.get(
    '/v1/model/runs/:id/status',
    { config, schema: { summary: 'The status of a run', params, response } },
    async ({ params: { id } }) => runs.get(id).status,
  );
  const summary = `The ${maxListed} worst documents of a run`;
  app.get(
    '/v1/model/runs/:id',
    { config, schema: { summary, params, response: { 200: runDocumentList, ...errorResponses } } },
    ({ params: { id } }) => runs.documents(id),
  );
  const actionParams = params.extend({ action: z.enum(['send', 'retry', 'cancel', 'undo']) });
  app.post(
    '/v1/model/runs/:id/:action',
    {
      config,
      schema: {
        summary: 'Send an estimated run, estimate what it has left, cancel its step, or undo it',
        params: actionParams,
        response,
      },
    },
    async ({ params: { id, action } }) => {
      const run = runs.get(id);
      await run[action]();
      return run.status;
    },
  );
}
