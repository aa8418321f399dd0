// The server's language model: its endpoint, its budget, and the uploads that go to it.

import PQueue from 'p-queue';
import { Budget } from '#assist/endpoint/budget.ts';
import { type ModelClient, openClient } from '#assist/endpoint/client.ts';
import { openCoordination } from '#assist/endpoint/coordination.ts';
import type { ModelSettings } from '#assist/endpoint/settings.ts';
import { silenceText } from '#assist/endpoint/silence.ts';
import type { Assisted } from '#assist/reading/assist.ts';
import { runJobs } from '#assist/runs/job-runner.ts';
import {
  addJob,
  isFrom,
  type JobGroup,
  jobsForIntake,
  listJobs,
  newGroup,
  noteUsage,
  removeJob,
} from '#assist/runs/jobs.ts';
import type { Reading } from '#assist/runs/run.ts';
import { NotFound } from '#operations/tasks/not-found.ts';
import type { Log, ServiceContext } from '../resources.ts';
import { openLearnerProcess } from '../teaching/learner-process.ts';

/** Documents with the model at a time. */
const concurrency = 2;

export class ModelService {
  readonly context: ServiceContext;
  /** Holds the operator's choice. */
  readonly group: JobGroup;
  /** The operator's. It covers all that this server sends. */
  readonly budget: Budget;
  /** The latest failure with an upload. */
  problem: string | null = null;
  #model: ModelSettings | undefined;
  #client: Promise<ModelClient> | undefined;
  #following: { readonly stop: AbortController; readonly ended: Promise<void> } | undefined;
  readonly #log: Log;
  readonly #learner: ReturnType<typeof openLearnerProcess>;
  readonly #queue = new PQueue({ concurrency });
  readonly #running = new Map<string, Promise<Assisted>>();

  constructor(context: ServiceContext, log: Log) {
    this.context = context;
    this.group = newGroup(context.model ? 'uploads' : 'batch', context.modelChoice ?? {});
    const { id, choice } = this.group;
    this.budget = new Budget(choice, { onCharge: (tokens) => noteUsage(context.store, id, tokens) });
    this.#model = context.model;
    this.#log = log;
    this.#learner = openLearnerProcess(context.store.place, context.closing);
  }

  get model(): ModelSettings | undefined {
    return this.#model;
  }

  requireModel(): ModelSettings {
    if (this.#model) return this.#model;
    throw new NotFound('No model is configured. Start the server with --model and --model-url.');
  }

  /** The settings and their key stay in memory. */
  async setModel(model: ModelSettings | undefined): Promise<void> {
    await this.unfollow();
    [this.#model, this.#client] = [model, undefined];
  }

  /** A repeated request joins the running one, so that it is not paid for twice. */
  readonly guard = (id: string, assist: () => Promise<Assisted>): Promise<Assisted> => {
    return this.#running.getOrInsertComputed(id, () => this.#queue.add(assist).finally(() => this.#running.delete(id)));
  };

  /** What every run on this server shares. */
  reading(
    signal: AbortSignal,
  ): Omit<Reading, 'choice'> & Required<Pick<Reading, 'openTeaching'>> & { readonly client: ModelClient } {
    const { store, protect, rebuilder } = this.context;
    const { request: settings, endpoint } = this.requireModel();
    this.#client ??= openClient(endpoint);
    const opened = this.#client;
    const client: ModelClient = async (...call) => (await opened)(...call);
    const { openTeaching } = this.#learner;
    return { store, protect, rebuilder, settings, client, signal, jobs: concurrency, openTeaching, guard: this.guard };
  }

  /** Follows the operator's choice, also for the uploads that an earlier server left unfinished. */
  async start(): Promise<void> {
    const { store } = this.context;
    const { modelReads, transcribe } = this.group.choice;
    if (!modelReads && !transcribe) return;
    for (const { id, group } of await listJobs(store))
      if (this.#model && isFrom('uploads', group)) await addJob(store, id, this.group);
    this.follow(this.group);
  }

  /** Gives each upload a job from now on, and starts on them after `ready`. Without a model, workers do that. */
  follow(group: JobGroup, ready?: Promise<unknown>): void {
    const { intake, store, redis, closing } = this.context;
    intake.modelJobs = jobsForIntake(store, group);
    if (!this.#model) return;
    const stop = new AbortController();
    const reading = this.reading(AbortSignal.any([stop.signal, closing]));
    const run = async (): Promise<void> => {
      await ready;
      const coordination = redis && openCoordination(redis, store);
      await runJobs({
        ...reading,
        group: group.id,
        ...(group === this.group && { budget: this.budget }),
        exclusively: coordination?.exclusively,
        onSilence: (silence) => {
          this.problem = silenceText(silence);
          this.#log.warn(this.problem);
        },
        onError: (message) => {
          this.problem = message;
          this.#log.warn(message);
        },
        onReport: ({ documents, pages, usage, cost, stop, problems }) => {
          this.problem = problems.find(({ status }) => status === 'failed')?.message ?? null;
          this.#log[stop === 'budget' || documents.failed ? 'warn' : 'info'](
            { documents, pages, usage, cost, stop },
            'model',
          );
        },
      }).finally(coordination?.close);
    };
    this.#following = { stop, ended: run() };
  }

  /** Sends no more uploads, and drops their jobs. */
  async unfollow(): Promise<void> {
    const { intake, store } = this.context;
    const id = intake.modelJobs?.id;
    intake.modelJobs = undefined;
    await this.#stop();
    for (const job of await listJobs(store)) if (job.group === id) await removeJob(store, job);
  }

  /** An endpoint that was set in the app is forgotten, so its jobs go too. */
  close(): Promise<void> {
    return isFrom('app', this.context.intake.modelJobs?.id ?? '') ? this.unfollow() : this.#stop();
  }

  async #stop(): Promise<void> {
    this.#following?.stop.abort();
    await this.#following?.ended;
  }
}
