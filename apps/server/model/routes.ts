// Routes that let a reviewer send a document to the configured language model, and take its answer out again.
import PQueue from 'p-queue';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { type Assisted, assistDocument, revertDocument, type Send } from '../../../pipeline/model/assist.ts';
import { type ModelClient, openClient } from '../../../pipeline/model/client.ts';
import { assistResult, configuredModel } from '../../../schemas/model.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { documentPath } from '../schemas.ts';
import { concurrency } from './run.ts';
import { addRunRoutes, requireModel } from './run-routes.ts';
import { outgoingText } from './schemas.ts';

export function addAssistRoutes(app: App, context: ServerContext): void {
  const { store, rebuilder, model } = context;
  const assist = assistant(context);
  const config = { scope: 'review' } as const;
  const schema = { params: documentPath, response: { 200: assistResult, ...errorResponses } };
  app.get(
    '/v1/model',
    {
      config,
      schema: {
        summary: 'The configured language model, or null',
        response: { 200: configuredModel, ...errorResponses },
      },
    },
    async () => ({
      model: model
        ? {
            name: model.request.model,
            host: new URL(model.endpoint.url).host,
            sendConfidential: model.request.sendConfidential,
          }
        : null,
    }),
  );
  addRunRoutes(app, context, assist);
  app.get(
    '/v1/documents/:id/assist',
    {
      config,
      schema: {
        summary: 'The text that would be sent to the language model',
        params: documentPath,
        response: { 200: outgoingText, ...errorResponses },
      },
    },
    async ({ params: { id } }) => {
      await requireRecord(context, id);
      const texts: string[] = [];
      const send: Send = async ({ text }) => {
        texts.push(text);
        return null;
      };
      await assistDocument(id, { store, rebuilder: null, settings: requireModel(context).request, send });
      return { texts };
    },
  );
  app.post(
    '/v1/documents/:id/assist',
    {
      config,
      schema: {
        ...schema,
        summary: 'Send a document to the language model',
        description: 'Responds once the record is current, which can take minutes, or with 502 if the model fails.',
      },
    },
    async ({ params: { id } }) => {
      await requireRecord(context, id);
      const { status, message = null } = await assist(id);
      if (status === 'failed') throw new MinutebookError('model_failed', message ?? '');
      return { status, message };
    },
  );
  app.delete(
    '/v1/documents/:id/assist',
    { config, schema: { ...schema, summary: "Take the model's answers out of a record" } },
    async ({ params: { id } }) => {
      await requireRecord(context, id);
      return { status: (await revertDocument(id, store, rebuilder)).status, message: null };
    },
  );
}

/** A repeated request joins the running one, so that it is not paid for twice. */
function assistant(context: ServerContext): (id: string, signal?: AbortSignal) => Promise<Assisted> {
  const { store, rebuilder, closing } = context;
  const queue = new PQueue({ concurrency });
  const running = new Map<string, Promise<Assisted>>();
  let opened: Promise<ModelClient> | undefined;
  return async (id, signal = closing) => {
    const model = requireModel(context);
    opened ??= openClient(model.endpoint);
    const client = await opened;
    const run = (): Promise<Assisted> =>
      assistDocument(id, { store, rebuilder, settings: model.request, send: (request) => client(request, signal) });
    const result = running.get(id) ?? queue.add(run).finally(() => running.delete(id));
    running.set(id, result);
    return result;
  };
}
