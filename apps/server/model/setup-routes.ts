// Routes with which the operator of a local app connects a language model. A server's comes from its configuration.
import { MinutebookError } from '../../../pipeline/errors.ts';
import { costOf } from '../../../pipeline/model/budget.ts';
import { openClient } from '../../../pipeline/model/client.ts';
import { countJobs, usageOf } from '../../../pipeline/model/jobs.ts';
import { testRequest } from '../../../pipeline/model/request.ts';
import { type ModelSettings, requireModel } from '../../../pipeline/model/settings.ts';
import type { App } from '../app.ts';
import { HttpError } from '../http-errors.ts';
import { errorResponses } from '../responses.ts';
import { type ModelSetup, modelSetup, setupRequest } from './schemas.ts';
import type { ModelService } from './service.ts';

/** `dropRun` ends the latest run, whose estimate was shown for the present endpoint. */
export function addSetupRoutes(app: App, service: ModelService, dropRun: () => Promise<void>): void {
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
    return { canConnect, isLocal, choice: service.group.choice, uploads: uploads ?? null };
  };
  const replace = async (next: () => Promise<ModelSettings | undefined>): Promise<ModelSetup> => {
    if (!canConnect) throw new HttpError('no_scope', 'The endpoint of this server comes from --model and --model-url.');
    const model = await next();
    await dropRun();
    await service.setModel(model);
    return setup();
  };
  const [url, response] = ['/v1/model/setup', { 200: modelSetup, ...errorResponses }];
  app.get(url, { config: { scope: 'review' }, schema: { summary: 'How the model is set up', response } }, setup);
  app.put(
    url,
    { schema: { summary: 'Test an endpoint and use it; only in the local app', body: setupRequest, response } },
    ({ body }) => replace(() => tested(requireModel(body), closing)),
  );
  app.delete(url, { schema: { summary: 'Forget that endpoint and its key', response } }, () =>
    replace(async () => undefined),
  );
}

/** Asks about invented minutes. Throws `model_failed` unless a valid answer comes. */
async function tested(model: ModelSettings, signal: AbortSignal): Promise<ModelSettings> {
  const client = await openClient(model.endpoint);
  const reply = await client(testRequest(model.request), signal);
  if ('answer' in reply) return model;
  const message = `The test call failed (${reply.detail ?? reply.failure}). Check the endpoint, the model's name and the key.`;
  throw new MinutebookError('model_failed', message);
}
