// Routes that let a reviewer send a document to the configured language model, and take its answer out again.

import { outgoingText } from '#operations/services/model/schemas.ts';
import { assistResult, configuredModel } from '#schemas/assist/model.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { requireRecord } from '../routes/corrections.ts';
import { documentPath } from '../schemas.ts';
import { addAskRoutes } from './ask-route.ts';
import { addRunRoutes } from './run-routes.ts';
import { addSetupRoutes } from './setup-routes.ts';

export function addAssistRoutes(app: App, context: ServerContext): void {
  const { model } = context.services;
  app.addHook('onReady', () => model.start());
  app.addHook('onClose', () => model.close());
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
    async () => ({ model: model.describe() }),
  );
  addSetupRoutes(app, context);
  addRunRoutes(app, context);
  addAskRoutes(app, context);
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
      return { texts: await model.outgoingTexts(id) };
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
      return model.send(id);
    },
  );
  app.delete(
    '/v1/documents/:id/assist',
    { config, schema: { ...schema, summary: "Take the model's answers out of a record" } },
    async ({ params: { id } }) => {
      await requireRecord(context, id);
      return { status: await model.revert(id), message: null };
    },
  );
}
