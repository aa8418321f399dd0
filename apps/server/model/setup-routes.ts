// Routes with which the operator of a local app connects a language model. A server's comes from its configuration.

import type { FastifyReply } from 'fastify';
import { listModels } from '#assist/endpoint/model-list.ts';
import type { FailedReply } from '#assist/endpoint/reply.ts';
import { checkedUrl, requireModel } from '#assist/endpoint/settings.ts';
import { causeOf } from '#operations/services/model/failures.ts';
import { listRequest, modelNames, modelSetup, setupRequest } from '#operations/services/model/schemas.ts';
import type { App, ServerContext } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { problemFor, sendProblem } from '../problems.ts';
import { errorResponses } from '../responses.ts';

/** Seconds to wait for a list of models. */
const listSeconds = 30;

export function addSetupRoutes(app: App, { services: { model }, closing }: ServerContext): void {
  const requireLocal = (): void => {
    if (!model.canConnect)
      throw new HttpError('no_scope', 'The endpoint of this server comes from --model and --model-url.');
  };
  const [url, response] = ['/v1/model/setup', { 200: modelSetup, ...errorResponses }];
  app.get(url, { config: { scope: 'review' }, schema: { summary: 'How the model is set up', response } }, () =>
    model.setup(),
  );
  app.put(
    url,
    { schema: { summary: 'Test an endpoint and use it; only in the local app', body: setupRequest, response } },
    async ({ body }, reply) => {
      requireLocal();
      const failed = await model.connect(requireModel(body));
      return failed ? sendFailure(reply, failed) : model.setup();
    },
  );
  app.delete(url, { schema: { summary: 'Disconnect that endpoint, and forget its key', response } }, async () => {
    requireLocal();
    await model.disconnect();
    return model.setup();
  });
  app.post(
    '/v1/model/names',
    {
      schema: {
        summary: 'The models that an endpoint offers; only in the local app',
        body: listRequest,
        response: { 200: modelNames, ...errorResponses },
      },
    },
    async ({ body: { modelUrl, modelKey: key } }, reply) => {
      requireLocal();
      const models = await listModels({ url: checkedUrl(modelUrl), key, timeoutSeconds: listSeconds }, closing);
      return Array.isArray(models) ? { models } : sendFailure(reply, models);
    },
  );
}

function sendFailure(reply: FastifyReply, failed: FailedReply): never {
  const detail = `The test call failed (${failed.detail ?? failed.failure}).`;
  const problem = { ...problemFor('model_failed', detail), cause: causeOf(failed), diagnosis: failed.diagnosis };
  return sendProblem(reply, problem) as never;
}
