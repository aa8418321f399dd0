// Routes that let a reviewer send a document to the configured language model, and take its answer out again.
import PQueue from 'p-queue';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { type Assisted, assistDocument, revertDocument } from '../../../pipeline/model/assist.ts';
import { type ModelClient, openClient } from '../../../pipeline/model/client.ts';
import { assistResult, configuredModel } from '../../../schemas/model.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { requireRecord } from './corrections.ts';

/** Documents with the model at a time. Bulk work belongs to `minutebook assist`. */
const concurrency = 2;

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
function assistant({ store, rebuilder, model, closing }: ServerContext): (id: string) => Promise<Assisted> {
  const queue = new PQueue({ concurrency });
  const running = new Map<string, Promise<Assisted>>();
  let opened: Promise<ModelClient> | undefined;
  return async (id) => {
    if (!model)
      throw new HttpError('not_found', 'No model is configured. Start the server with --model and --model-url.');
    opened ??= openClient(model.endpoint);
    const client = await opened;
    const run = (): Promise<Assisted> =>
      assistDocument(id, { store, rebuilder, settings: model.request, send: (request) => client(request, closing) });
    const result = running.get(id) ?? queue.add(run).finally(() => running.delete(id));
    running.set(id, result);
    return result;
  };
}
