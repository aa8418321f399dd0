// The indexer process: keeps one catalogue file up to date for a server, which restarts it after an error.
import PQueue from 'p-queue';
import { openStore } from '#pipeline/store/objects/address.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { type Update, type UpdateOptions, updateCatalogue } from '../update.ts';
import { followEdits, followRunLogs, scanStore } from './detection.ts';
import { warmUp } from './warm-up.ts';

export interface IndexerSettings {
  /** The store's address. */
  readonly address: string;
  readonly file: string;
}

/** Of the running update, in documents; null if there is none or it is small. */
export type IndexerProgress = { readonly done: number; readonly total: number } | null;

type Context = CallContext<IndexerProgress>;
type Detector = () => Promise<readonly string[] | null>;

interface Updater {
  start(context: Context): Promise<void>;
  /** Null stands for all documents. Changes that arrive during an update are batched into the next one. */
  update(ids: readonly string[] | null, context: Context): Promise<void>;
  warmUp(id: string): Promise<void>;
  readonly detectors: readonly Detector[];
}

/** Above this many documents, listing the store is cheaper than looking each one up. */
const maxLookups = 2_000;
/** After a search for changes, wait this many times its duration. That keeps each at 5% of the time. */
const pauseFactor = 19;
/** Minimum pauses in milliseconds. S3 providers charge for each listing. */
const minPauses = { folder: { logs: 1_000, scan: 2_000 }, s3: { logs: 3_000, scan: 15_000 } } as const;
/** Documents between progress reports. */
const progressStep = 20;

const started = Promise.withResolvers<Updater>();

/** Each resolves when its changes are committed. */
const methods = {
  async start(settings: IndexerSettings, context: Context): Promise<void> {
    const updater = await openUpdater(settings);
    await updater.start(context);
    started.resolve(updater);
  },
  /** One update, for a parent that can wait for it before each read. It needs no `start`. */
  async refresh(
    { address, ...options }: IndexerSettings & Pick<UpdateOptions, 'public' | 'only'>,
    { emit }: Context,
  ): Promise<void> {
    const store = await openStore(address, { create: false });
    await updateCatalogue({ ...options, store, onProgress: (done, total) => emit({ done, total }) });
    emit(null);
  },
  /** Indexes these documents, and the other meetings of their files. Null stands for all documents. */
  update: async (ids: readonly string[] | null, context: Context) => (await started.promise).update(ids, context),
  /** Prepares for an edit of this document. */
  warmUp: async (id: string) => (await started.promise).warmUp(id),
  /** Looks for changes made by other processes, unless that was done recently. */
  async poll(_: null, context: Context): Promise<void> {
    const { update, detectors } = await started.promise;
    const apply = (ids: readonly string[] | null): unknown => ids?.length === 0 || update(ids, context);
    await Promise.all(detectors.map((detect) => detect().then(apply)));
  },
};
export type IndexerMethods = typeof methods;

serve(methods);

async function openUpdater({ address, file }: IndexerSettings): Promise<Updater> {
  const store = await openStore(address, { create: false });
  const pauses = store.filePath(keys.run('any')) === null ? minPauses.s3 : minPauses.folder;
  const updates = new PQueue({ concurrency: 1 });
  let pending: Set<string> | null = null;
  let next = Promise.resolve();
  const applyPending = async ({ emit }: Context): Promise<Update> => {
    const only = pending === null || pending.size > maxLookups ? undefined : [...pending];
    pending = new Set();
    const onProgress = (done: number, total: number): void => {
      if (done % progressStep === 0 || (done === total && total > progressStep)) emit({ done, total });
    };
    const update = await updateCatalogue({ store, file, only, onProgress });
    emit(null);
    return update;
  };
  const scan = throttled(() => scanStore(store, file), pauses.scan);
  return {
    async start(context) {
      const start = performance.now();
      const { built, added, changed, removed } = await updates.add(() => applyPending(context));
      // An update that found nothing to do was a scan.
      if (!built && added + changed + removed === 0) scan.pauseAfter(start);
    },
    update(ids, context) {
      if (ids === null) pending = null;
      else for (const id of ids) pending?.add(id);
      if (updates.size === 0) next = updates.add(async () => void (await applyPending(context)));
      return next;
    },
    // Its faults are left for the next update to report.
    warmUp: (id) => warmUp({ store, file }, id).catch(() => undefined),
    detectors: [
      throttled(await followRunLogs(store), pauses.logs).detect,
      throttled(await followEdits(store), pauses.logs).detect,
      scan.detect,
    ],
  };
}

interface Throttled {
  readonly detect: Detector;
  /** Waits as after a search that began at this time and has just ended. */
  pauseAfter(start: number): void;
}

function throttled(search: Detector, minPause: number): Throttled {
  let due = 0;
  const pauseAfter = (start: number): void => {
    due = performance.now() + Math.max(minPause, pauseFactor * (performance.now() - start));
  };
  const detect: Detector = async () => {
    const start = performance.now();
    if (start < due) return [];
    due = Number.POSITIVE_INFINITY;
    const ids = await search();
    pauseAfter(start);
    return ids;
  };
  return { detect, pauseAfter };
}
