// Routes that estimate, send, cancel and undo a run of the language model. A server keeps its latest runs.

import * as z from 'zod';
import { shownBodyName } from '../../../catalogue/tables/meeting-bodies.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { App } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { readRemembered, remember } from './remembered.ts';
import { ModelRun } from './run.ts';
import { latestRun, type RunRequest, runDocuments, runRequest, runStatus } from './schemas.ts';
import type { ModelService } from './service.ts';
import { addSetupRoutes } from './setup-routes.ts';

const config = { scope: 'review' } as const;
const params = z.object({ id: z.uuid() });
const maxListed = 200;
/** Runs for single documents that are kept after they have ended. */
const maxKept = 100;

/** On a shared server, only its operator decides that images or later uploads are sent. */
function checkAllowed(request: RunRequest, { context, group }: ModelService): void {
  const { document, uploads, modelReads, filter, transcribe } = request;
  if (document && (uploads || modelReads || filter || transcribe))
    throw new MinutebookError('bad_args', 'With `document`, leave out uploads, modelReads, filter and transcribe.');
  if (document?.pages && !context.isLocal && !group.choice.transcribe)
    throw new HttpError('no_scope', 'This server was not started with --transcribe.');
  if (transcribe && !context.isLocal && ![transcribe, 'all'].includes(group.choice.transcribe ?? ''))
    throw new HttpError('no_scope', `This server was not started with --transcribe ${transcribe}.`);
  if (uploads && context.model) throw new HttpError('no_scope', 'On this server, uploads follow --model-reads.');
}

export function addRunRoutes(app: App, service: ModelService): void {
  const { context } = service;
  let latest: ModelRun | undefined;
  const single = new Map<string, ModelRun>();
  const runOf = (id: string): ModelRun => {
    const run = latest?.status.id === id ? latest : single.get(id);
    if (!run) throw new HttpError('not_found', 'This run has expired. Make a new estimate.');
    return run;
  };
  const dropRuns = async (): Promise<void> => {
    await Promise.all([latest, ...single.values()].map((run) => run?.cancel()));
    latest = undefined;
    single.clear();
  };
  const response = { 200: runStatus, ...errorResponses };
  app.addHook('onClose', dropRuns);
  addSetupRoutes(app, service, dropRuns);
  app.get(
    '/v1/model/runs',
    { config, schema: { summary: 'The latest run of the model', response: { 200: latestRun, ...errorResponses } } },
    async () => ({ run: latest?.status ?? null }),
  );
  app.post(
    '/v1/model/runs',
    { config, schema: { summary: 'Estimate a run of the model. Nothing is sent', body: runRequest, response } },
    async ({ body }) => {
      service.requireModel();
      checkAllowed(body, service);
      if (body.document) {
        await requireRecord(context, body.document.id);
        for (const [id, { status }] of single)
          if (single.size >= maxKept && status.state !== 'running') single.delete(id);
        const run = new ModelRun(service, body);
        single.set(run.status.id, run);
        return run.status;
      }
      if (latest?.status.state === 'running')
        throw new MinutebookError('conflict', 'Another run is under way. Wait until it has ended, or cancel it.');
      const run = new ModelRun(service, body);
      latest = run;
      const earlier = context.isLocal && !context.model && (await readRemembered(context.store));
      if (earlier)
        await remember(context.store, { ...earlier, choice: { modelReads: earlier.choice.modelReads, ...body } });
      return run.status;
    },
  );
  app.get(
    '/v1/model/runs/:id/status',
    { config, schema: { summary: 'The status of a run', params, response } },
    async ({ params: { id } }) => runOf(id).status,
  );
  const summary = `The ${maxListed} worst documents of a run`;
  app.get(
    '/v1/model/runs/:id',
    { config, schema: { summary, params, response: { 200: runDocuments, ...errorResponses } } },
    async ({ params: { id } }) => {
      const ids = JSON.stringify(runOf(id).planned.slice(0, maxListed));
      const sql = `SELECT d.id, d.name, m.date, ${shownBodyName('m')} AS body FROM documents d JOIN meetings m USING (id)
        WHERE d.id IN (SELECT value FROM json_each(?)) ORDER BY m.date, d.id`;
      return runDocuments.parse({ documents: await context.catalogue.read(false, (db) => db.prepare(sql).all(ids)) });
    },
  );
  const actionParams = params.extend({ action: z.enum(['send', 'cancel', 'undo']) });
  app.post(
    '/v1/model/runs/:id/:action',
    {
      config,
      schema: { summary: 'Send an estimated run, cancel its step, or undo it', params: actionParams, response },
    },
    async ({ params: { id, action } }) => {
      const run = runOf(id);
      await run[action]();
      return run.status;
    },
  );
}
