// Runs the updates of a server in a child process: when asked, and when the last one is old enough.
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { forkChild } from '#pipeline/system/processes/parent.ts';
import type { UpdateStatus } from '#schemas/updates.ts';
import { listPlaces } from '../tasks/updates/places.ts';
import type { Builds } from './builds/builds.ts';
import type { PublisherMethods } from './builds/child.ts';
import { gracePeriod } from './builds/schemas.ts';
import type { Log, ServiceContext } from './resources.ts';

/** Milliseconds between looks at the store, in which a command may have run an update or remembered a source. */
const maxPause = 60_000;

export class Updates {
  readonly #context: ServiceContext;
  readonly #builds: Builds;
  readonly #log: Log;
  #timer: NodeJS.Timeout | undefined;
  #running: Promise<void> | undefined;
  #isAskedAgain = false;
  /** When the last attempt ended, also one that failed. */
  #tried = 0;
  #progress: UpdateStatus['progress'] = null;
  #error: string | null = null;

  constructor(context: ServiceContext, builds: Builds, log: Log) {
    this.#context = context;
    this.#builds = builds;
    this.#log = log;
  }

  /** The app of one user reaches what that user can. */
  get allowPrivateAddresses(): boolean {
    return this.#context.isLocal === true || this.#context.allowPrivateAddresses === true;
  }

  async status(): Promise<UpdateStatus> {
    const { updateEvery, closing } = this.#context;
    // Read first, so that an update never seems to have ended without its results.
    const running = this.#running !== undefined;
    const { places, updated } = await listPlaces.run(this.#context, {}, { signal: closing });
    const first = places.find(({ paused }) => !paused);
    const last = first && Math.max(this.#tried, Date.parse(updated ?? first.added));
    const next = last && updateEvery ? new Date(last + updateEvery).toISOString() : null;
    return { running, progress: this.#progress, next, updated, error: this.#error, places };
  }

  repeat(): void {
    const { updateEvery } = this.#context;
    if (!updateEvery) return;
    const startIfDue = async (): Promise<void> => {
      const { next, running } = await this.status();
      if (next && !running && !this.#running && Date.parse(next) <= Date.now()) this.start();
    };
    // A store that is away is reported by everything else.
    this.#timer = setInterval(() => startIfDue().catch(() => undefined), Math.min(maxPause, updateEvery)).unref();
  }

  /** During an update, another follows it, because a source may have been added meanwhile. */
  start(): void {
    this.#isAskedAgain = true;
    if (this.#context.closing.aborted) return;
    this.#running ??= this.#run().finally(() => {
      [this.#running, this.#progress, this.#tried] = [undefined, null, Date.now()];
      if (this.#isAskedAgain) this.start();
    });
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    await this.#running;
  }

  async #run(): Promise<void> {
    this.#isAskedAgain = false;
    const { address, jobs, catalogue, closing, intake, redis, convertUploads = false } = this.#context;
    const exitError = (): Error => new MinutebookError('internal', 'The process of the update ended unexpectedly.');
    const child = forkChild<PublisherMethods>(programPath('publisher'), { exitError });
    const stop = (): Promise<void> => child.close(gracePeriod);
    closing.addEventListener('abort', stop);
    const [jobsForModel, previous] = [[] as Promise<unknown>[], this.#error];
    try {
      const input = {
        allowPrivateAddresses: this.allowPrivateAddresses,
        mayConvert: convertUploads,
        redis: redis?.href,
      };
      const results = await child.call(
        'update',
        { address, catalogue: catalogue.file(), jobs, input },
        {
          onEvent: ({ read, ...progress }) => {
            this.#progress = progress;
            // A new file goes to the model if uploads do.
            if (read && intake.modelJobs) jobsForModel.push(intake.modelJobs.add(read).catch(() => undefined));
          },
        },
      );
      this.#error = null;
      for (const { place, problems } of results)
        for (const { isNew, message, ...problem } of problems)
          if (isNew) this.#log.warn({ place, ...problem }, message);
      if (results.some(({ state }) => state === 'updated')) catalogue.allChanged();
      await this.#builds.renewSite();
    } catch (error) {
      catalogue.allChanged();
      this.#error = error instanceof Error ? error.message : String(error);
      if (!closing.aborted && this.#error !== previous) this.#log.warn(`The update failed. ${this.#error}`);
    } finally {
      closing.removeEventListener('abort', stop);
      await Promise.all([stop(), ...jobsForModel]);
    }
  }
}
