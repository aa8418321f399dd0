// What a server offers of its language model: its set-up, its runs, and single documents.

import { Budget, costOf } from '#assist/endpoint/budget.ts';
import { openClient } from '#assist/endpoint/client.ts';
import { cloudHostOf } from '#assist/endpoint/providers.ts';
import type { FailedReply } from '#assist/endpoint/reply.ts';
import { openSender, sendTest } from '#assist/endpoint/sender.ts';
import type { ModelSettings } from '#assist/endpoint/settings.ts';
import type { Assisted, Send } from '#assist/reading/assist.ts';
import { assistDocument, revertDocument } from '#assist/reading/assist.ts';
import { countJobs, usageOf } from '#assist/runs/jobs.ts';
import type { SharedModel } from '#operations/tasks/citations/ask.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import type { Log, ServiceContext } from '../resources.ts';
import { readRemembered, remember } from './remembered.ts';
import { ModelRuns } from './runs.ts';
import type { ModelSetup } from './schemas.ts';
import { ModelService } from './service.ts';

export class ModelConnection {
  readonly runs: ModelRuns;
  /** Only the operator of a local app can connect a model. A server's comes from its configuration. */
  readonly canConnect: boolean;
  readonly #service: ModelService;
  readonly #context: ServiceContext;

  constructor(context: ServiceContext, log: Log) {
    this.#context = context;
    this.#service = new ModelService(context, log);
    this.runs = new ModelRuns(this.#service);
    this.canConnect = context.isLocal === true && !context.model;
  }

  /** The operator's. */
  get choice(): ModelChoice {
    return this.#service.group.choice;
  }

  start(): Promise<void> {
    return this.#service.start();
  }

  async close(): Promise<void> {
    await this.runs.dropAll();
    await this.#service.close();
  }

  requireModel(): void {
    this.#service.requireModel();
  }

  /** Without the key. Null if no model is configured. */
  describe(): { name: string; host: string; sendConfidential: boolean } | null {
    if (!this.#service.model) return null;
    const { request, endpoint } = this.#service.model;
    const host = cloudHostOf(request.model, endpoint.url) ?? new URL(endpoint.url).host;
    return { name: request.model, host, sendConfidential: request.sendConfidential };
  }

  /** For a question, which spends from the operator's budget. The app knows a price from its last estimate. */
  async shared(): Promise<SharedModel> {
    const { settings, client } = this.#service.reading(this.#context.closing);
    const remembered = this.canConnect ? await readRemembered(this.#context.store) : null;
    return { settings, client, budget: this.#service.budget, price: this.choice.price ?? remembered?.choice.price };
  }

  async setup(): Promise<ModelSetup> {
    const { store, intake, isLocal = false } = this.#context;
    const { canConnect, choice } = this;
    const group = intake.modelJobs;
    const uploads = group && {
      ...(await countJobs(store, group.id)),
      cost: costOf(await usageOf(store, group.id), group.choice.price),
      sendsImages: group.choice.transcribe !== undefined,
      problem: this.#service.problem,
    };
    const remembered = canConnect ? await readRemembered(store) : null;
    return { canConnect, isLocal, choice, remembered, uploads: uploads ?? null };
  }

  /** Tests the endpoint, and uses it unless the test fails. Returns that failure. */
  async connect(model: ModelSettings): Promise<FailedReply | null> {
    const { store } = this.#context;
    const failed = await failureOfTest(model, this.#service);
    if (failed) return failed;
    const earlier = await readRemembered(store);
    const next = { model: model.request.model, modelUrl: model.endpoint.url };
    const isSame = earlier?.model === next.model && earlier.modelUrl === next.modelUrl;
    // Another model has other prices, and may not be trusted with images or later uploads.
    await remember(store, { ...next, choice: isSame ? earlier.choice : { modelReads: earlier?.choice.modelReads } });
    await this.#replace(model);
    return null;
  }

  disconnect(): Promise<void> {
    return this.#replace(undefined);
  }

  /** The texts that `send` would send. */
  async outgoingTexts(id: string): Promise<string[]> {
    const { store, protect, closing } = this.#context;
    const texts: string[] = [];
    const write: Send = async ({ text }) => {
      texts.push(text);
      return null;
    };
    const settings = this.#service.requireModel().request;
    if (!settings.sendConfidential) await protect(id);
    const send = openSender({ store, protect, settings, signal: closing, budget: new Budget(), write });
    await assistDocument(id, { store, rebuilder: null, settings, send });
    return texts;
  }

  /** Resolves once the record is current. */
  async send(id: string): Promise<{ status: Assisted['status']; message: string | null }> {
    const service = this.#service;
    const reading = service.reading(this.#context.closing);
    const send = openSender({ ...reading, budget: service.budget });
    const { status, message = null } = await service.guard(id, () => assistDocument(id, { ...reading, send }));
    if (status === 'waiting')
      throw new MinutebookError(
        'conflict',
        "The server's budget is spent. Its operator can restart it with a new one.",
      );
    if (status === 'failed') throw new MinutebookError('model_failed', message ?? '');
    return { status, message };
  }

  /** Takes the model's answers out of a record. */
  async revert(id: string): Promise<Assisted['status']> {
    return (await revertDocument(id, this.#context.store, this.#context.rebuilder)).status;
  }

  /** Ends all runs, whose estimates were shown for the present endpoint. */
  async #replace(model: ModelSettings | undefined): Promise<void> {
    await this.runs.dropAll();
    await this.#service.setModel(model);
  }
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
