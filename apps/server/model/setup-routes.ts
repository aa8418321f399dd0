// Routes with which the operator of a local app connects a language model. A server's comes from its configuration.
import type { FastifyReply } from 'fastify';
import { costOf } from '../../../assist/endpoint/budget.ts';
import { openClient } from '../../../assist/endpoint/client.ts';
import { listModels } from '../../../assist/endpoint/model-list.ts';
import { type FailedReply, keyAdvice } from '../../../assist/endpoint/reply.ts';
import { sendTest } from '../../../assist/endpoint/sender.ts';
import { checkedUrl, type ModelSettings, requireModel } from '../../../assist/endpoint/settings.ts';
import { countJobs, usageOf } from '../../../assist/runs/jobs.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { App } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { problemFor, sendProblem } from '../problems.ts';
import { errorResponses } from '../responses.ts';
import { causeOf } from './failures.ts';
import { readRemembered, remember } from './remembered.ts';
import { listRequest, type ModelSetup, modelNames, modelSetup, setupRequest } from './schemas.ts';
import type { ModelService } from './service.ts';

/** Seconds to wait for a list of models. */
const listSeconds = 30;

/** `dropRuns` ends all runs, whose estimates were shown for the present endpoint. */
export function addSetupRoutes(app: App, service: ModelService, dropRuns: () => Promise<void>): void {
  const { store, intake, isLocal = false, model: configured, closing } = service.context;
  const canConnect = isLocal && !configured;
  const setup = async (): Promise<ModelSetup> => {
    const group = intake.modelJobs;
    const uploads = group && {
      ...(await countJobs(store, group.id)),
      cost: costOf(await usageOf(store, group.id), group.choice.price),
      sendsImages: group.choice.transcribe !== undefined,
      problem: service.problem,
    };
    const remembered = canConnect ? await readRemembered(store) : null;
    return { canConnect, isLocal, choice: service.group.choice, remembered, uploads: uploads ?? null };
  };
  const requireLocal = (): void => {
    if (!canConnect) throw new HttpError('no_scope', 'The endpoint of this server comes from --model and --model-url.');
  };
  const replace = async (model: ModelSettings | undefined): Promise<ModelSetup> => {
    await dropRuns();
    await service.setModel(model);
    return setup();
  };
  const [url, response] = ['/v1/model/setup', { 200: modelSetup, ...errorResponses }];
  app.get(url, { config: { scope: 'review' }, schema: { summary: 'How the model is set up', response } }, setup);
  app.put(
    url,
    { schema: { summary: 'Test an endpoint and use it; only in the local app', body: setupRequest, response } },
    async ({ body }, reply) => {
      requireLocal();
      const model = requireModel(body);
      const failed = await failureOfTest(model, service);
      if (failed) return sendFailure(reply, failed);
      const earlier = await readRemembered(store);
      const next = { model: model.request.model, modelUrl: model.endpoint.url };
      const isSame = earlier?.model === next.model && earlier.modelUrl === next.modelUrl;
      // Another model has other prices, and may not be trusted with images or later uploads.
      await remember(store, { ...next, choice: isSame ? earlier.choice : { modelReads: earlier?.choice.modelReads } });
      return replace(model);
    },
  );
  app.delete(url, { schema: { summary: 'Disconnect that endpoint, and forget its key', response } }, async () => {
    requireLocal();
    return replace(undefined);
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

/** Null if a valid answer comes. The user is waiting, so a rate limit is reported instead of waited out. */
async function failureOfTest(model: ModelSettings, { context, budget }: ModelService): Promise<FailedReply | null> {
  const limited = new AbortController();
  const reply = await sendTest({
    store: context.store,
    protect: context.protect,
    settings: model.request,
    budget,
    client: await openClient(model.endpoint),
    signal: AbortSignal.any([context.closing, limited.signal]),
    onQuota: (_wait, failed) => limited.abort(failed),
  }).catch((error: unknown) => {
    if (limited.signal.aborted) return limited.signal.reason as FailedReply;
    throw error;
  });
  if (reply) return 'answer' in reply ? null : reply;
  throw new MinutebookError('conflict', 'The budget is spent. Start the app again with a new one.');
}

function sendFailure(reply: FastifyReply, failed: FailedReply): never {
  const detail = `The test call failed (${failed.detail?.replace(keyAdvice, '') ?? failed.failure}).`;
  const problem = { ...problemFor('model_failed', detail), cause: causeOf(failed), diagnosis: failed.diagnosis };
  return sendProblem(reply, problem) as never;
}
