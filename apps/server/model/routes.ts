// Routes that let a reviewer send a document to the configured language model, and take its answer out again.

import { Budget } from '../../../assist/endpoint/budget.ts';
import { cloudHostOf } from '../../../assist/endpoint/providers.ts';
import { openSender } from '../../../assist/endpoint/sender.ts';
import { assistDocument, revertDocument, type Send } from '../../../assist/reading/assist.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { assistResult, configuredModel } from '../../../schemas/assist/model.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { documentPath } from '../schemas.ts';
import { addRunRoutes } from './run-routes.ts';
import { outgoingText } from './schemas.ts';
import { ModelService } from './service.ts';

export function addAssistRoutes(app: App, context: ServerContext): void {
  const { store, protect, rebuilder, closing } = context;
  const service = new ModelService(context, app.log);
  app.addHook('onReady', () => service.start());
  app.addHook('onClose', () => service.close());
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
    async () => {
      if (!service.model) return { model: null };
      const { request, endpoint } = service.model;
      const host = cloudHostOf(request.model, endpoint.url) ?? new URL(endpoint.url).host;
      return { model: { name: request.model, host, sendConfidential: request.sendConfidential } };
    },
  );
  addRunRoutes(app, service);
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
      const write: Send = async ({ text }) => {
        texts.push(text);
        return null;
      };
      const settings = service.requireModel().request;
      if (!settings.sendConfidential) await protect(id);
      const send = openSender({ store, protect, settings, signal: closing, budget: new Budget(), write });
      await assistDocument(id, { store, rebuilder: null, settings, send });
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
      const reading = service.reading(closing);
      const send = openSender({ ...reading, budget: service.budget });
      const { status, message = null } = await service.guard(id, () => assistDocument(id, { ...reading, send }));
      if (status === 'waiting')
        throw new MinutebookError(
          'conflict',
          "The server's budget is spent. Its operator can restart it with a new one.",
        );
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
