// Routes that estimate, send, cancel and undo a run of the language model. A server keeps its latest run.
import * as z from 'zod';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { Assisted } from '../../../pipeline/model/assist.ts';
import type { ModelSettings } from '../../../pipeline/model/settings.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { ModelRun } from './run.ts';
import { latestRun, runDocuments, runRequest, runStatus } from './schemas.ts';

const config = { scope: 'review' } as const;
const params = z.object({ id: z.uuid() });
const maxListed = 200;

export function requireModel({ model }: ServerContext): ModelSettings {
  if (!model)
    throw new HttpError('not_found', 'No model is configured. Start the server with --model and --model-url.');
  return model;
}

export function addRunRoutes(
  app: App,
  context: ServerContext,
  assist: (id: string, signal: AbortSignal) => Promise<Assisted>,
): void {
  let latest: ModelRun | undefined;
  const runOf = (id: string): ModelRun => {
    if (latest?.status.id !== id) throw new HttpError('not_found', 'This run has expired. Make a new estimate.');
    return latest;
  };
  const response = { 200: runStatus, ...errorResponses };
  app.addHook('onClose', async () => latest?.cancel());
  app.get(
    '/v1/model/runs',
    { config, schema: { summary: 'The latest run of the model', response: { 200: latestRun, ...errorResponses } } },
    async () => ({ run: latest?.status ?? null }),
  );
  app.post(
    '/v1/model/runs',
    { config, schema: { summary: 'Estimate a run over many documents. Nothing is sent', body: runRequest, response } },
    async ({ body }) => {
      if (latest?.status.state === 'running')
        throw new MinutebookError('conflict', 'Another run is under way. Wait until it has ended, or cancel it.');
      latest = new ModelRun(context, requireModel(context).request, body);
      return latest.status;
    },
  );
  const summary = `The ${maxListed} worst documents of a run`;
  app.get(
    '/v1/model/runs/:id',
    { config, schema: { summary, params, response: { 200: runDocuments, ...errorResponses } } },
    async ({ params: { id } }) => {
      const ids = JSON.stringify(runOf(id).planned.slice(0, maxListed));
      const sql = `SELECT d.id, d.name, m.date, m.body FROM documents d JOIN meetings m USING (id)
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
      await (action === 'send' ? run.send(assist) : run[action]());
      return run.status;
    },
  );
}
