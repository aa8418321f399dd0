// Keeps the remembered outputs of a server current: it watches the store's logs, and has a child process write them.
import { listingInterval } from '#catalogue/live/logged-changes.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Child, forkChild } from '#pipeline/system/processes/parent.ts';
import { type OutputKind, outputKind, type Place } from '#schemas/updates.ts';
import { digestOf, isPaused, readPlaces } from '../updates/places.ts';
import type { Builds } from './builds/builds.ts';
import type { PublisherMethods } from './builds/child.ts';
import { gracePeriod } from './builds/schemas.ts';
import type { Log, ServiceContext } from './resources.ts';

/** Whatever changes an output changes the listing of one of these. */
const logs = ['runs/', 'changes/recent/', 'links/', 'masks/', 'versions/', 'searches/'];

/** Milliseconds. */
const pauses = {
  /** Between looks at the logs. The changes of this time are one batch. S3 providers charge for each listing. */
  folder: 3_000,
  s3: 10_000,
  /** After a failure, unless more changes. */
  retry: 30_000,
  /** Before a process without work ends. */
  idle: 300_000,
} as const;

/** Each kind has its own process, so that a slow website or an engine that is down holds back no other. */
interface Lane {
  readonly kind: OutputKind;
  /** The digest of the logs and the outputs before the last run. */
  seen?: string;
  /** When everything is next compared, whatever the logs say. */
  due: number;
  used: number;
  /** When it is tried again, if the last run has failed. */
  retry?: number | undefined;
  child?: Child<PublisherMethods> | undefined;
  running?: Promise<void> | undefined;
}

export class Outputs {
  readonly #context: ServiceContext;
  readonly #builds: Builds;
  readonly #log: Log;
  readonly #lanes: Lane[] = outputKind.options.map((kind) => ({ kind, due: 0, used: 0 }));
  #timer: NodeJS.Timeout | undefined;
  #places: { readonly listing: string; readonly all: readonly Place[] } | undefined;
  #error: string | undefined;

  constructor(context: ServiceContext, builds: Builds, log: Log) {
    this.#context = context;
    this.#builds = builds;
    this.#log = log;
  }

  /** Rejects if the operator's dataset cannot be kept where it is to be. */
  async start(): Promise<void> {
    const { store, dataset, updateEvery } = this.#context;
    if (dataset !== undefined) await (await import('../tasks/output/dataset.ts')).keepDataset(store, dataset);
    if (updateEvery || dataset !== undefined) this.#watch();
  }

  async close(): Promise<void> {
    clearTimeout(this.#timer);
    await Promise.all(this.#lanes.flatMap(({ child, running }) => [child?.close(gracePeriod), running]));
  }

  #watch(): void {
    const { store, closing } = this.#context;
    if (closing.aborted) return;
    const again = (): void => {
      this.#timer = setTimeout(() => this.#watch(), isS3Address(store.place) ? pauses.s3 : pauses.folder).unref();
    };
    // A store that is away is reported by everything else.
    this.#look().then(again, again);
  }

  async #look(): Promise<void> {
    const { store, closing } = this.#context;
    const listed = async (prefix: string): Promise<string> => digestOf(await Array.fromAsync(store.list(prefix)));
    const listing = await listed('updates/places/');
    if (this.#places?.listing !== listing) this.#places = { listing, all: (await readPlaces(store)).places };
    let changes: string[] | undefined;
    for (const lane of this.#lanes.filter(({ running }) => !running)) {
      const own = this.#places.all.filter((place) => place.kind === lane.kind && !isPaused(store, place));
      if (own.length > 0) changes ??= await Promise.all(logs.map(listed));
      const seen = digestOf(
        changes,
        own.map(({ id, options }) => [id, options]),
      );
      if (
        own.length > 0 &&
        !closing.aborted &&
        (seen !== lane.seen || Date.now() >= Math.min(lane.due, lane.retry ?? lane.due))
      ) {
        lane.seen = seen;
        lane.running = this.#write(lane).finally(() => {
          [lane.running, lane.used] = [undefined, Date.now()];
        });
      } else if (Date.now() - lane.used > pauses.idle) void lane.child?.close(gracePeriod);
    }
  }

  async #write(lane: Lane): Promise<void> {
    const { address, jobs, catalogue, closing } = this.#context;
    const exitError = (): Error => new MinutebookError('internal', 'Its process ended unexpectedly.');
    const followsLogs = Date.now() < lane.due;
    if (!followsLogs) lane.due = Date.now() + listingInterval;
    const retry = (): void => {
      const time = Date.now() + pauses.retry;
      // Only the first attempt lists everything, because a failure may last.
      if (lane.retry === undefined) lane.due = Math.min(lane.due, time);
      lane.retry = time;
    };
    try {
      if (!lane.child?.isAlive()) lane.child = forkChild<PublisherMethods>(programPath('publisher'), { exitError });
      const input = { kinds: [lane.kind], logs: followsLogs ? ('follow' as const) : ('restart' as const) };
      const results = await lane.child.call('updateOutputs', { address, catalogue: catalogue.file(), jobs, input });
      this.#error = undefined;
      for (const { place, problems } of results)
        for (const { isNew, message, ...problem } of problems)
          if (isNew) this.#log.warn({ place, ...problem }, message);
      if (results.some(({ state }) => state === 'failed')) retry();
      else lane.retry = undefined;
      const isShown = results.some(({ place, state }) => place === this.#context.site && state === 'updated');
      // It fails if a user has started a build meanwhile.
      if (isShown) await this.#builds.renewSite().catch(() => undefined);
    } catch (error) {
      retry();
      const message = error instanceof Error ? error.message : String(error);
      if (!closing.aborted && message !== this.#error) this.#log.warn(`The outputs were not updated. ${message}`);
      this.#error = message;
    }
  }
}
