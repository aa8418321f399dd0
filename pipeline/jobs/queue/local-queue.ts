// The queue of a server without Redis: runs documents through the local scheduler.
import os from 'node:os';
import type { Store } from '#pipeline/store/objects/store.ts';
import { takeBacklog } from '#pipeline/store/records/backlog.ts';
import { updateAllCurrentKeys } from '#pipeline/store/records/current-keys.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import { doneEvent } from '../workers/batch.ts';
import { type ModelsOffer, withOneEngine } from '../workers/engine-offer.ts';
import { openWorkerPool } from '../workers/pool.ts';
import type { Result } from '../workers/result.ts';
import { openScheduler, type RetryPolicy } from '../workers/scheduler.ts';
import type { JobQueue, QueuedDocument } from './job-queue.ts';
import { queueLimits } from './limits.ts';
import type { WatchEvent } from './watch.ts';

export interface LocalWorkers {
  /** The store's address, for the worker processes. */
  readonly address: string;
  /** Concurrent documents. */
  readonly jobs: number;
  /** How long running documents may take at shutdown. The rest resume at the next start. */
  readonly graceSeconds: number;
}

interface LocalQueueOptions extends LocalWorkers {
  readonly store: Store;
  readonly build: Build;
  readonly configuration: Configuration;
  readonly log: RunLog;
  emit(event: WatchEvent): void;
}

/** A server outlives an outage of its store, so it never stops retrying. */
const retry: RetryPolicy = {
  retries: Number.POSITIVE_INFINITY,
  minTimeout: queueLimits.probeMilliseconds,
  maxTimeout: queueLimits.probeMilliseconds,
};

const idle = { waiting: 0, active: 0, delayed: 0 } as const;

/** Starts with the store's backlog. Rejects if the store is unavailable. */
export async function openLocalQueue(options: LocalQueueOptions): Promise<JobQueue> {
  const { store, build, address, configuration, jobs, graceSeconds } = options;
  const closing = new AbortController();
  const interruption = new AbortController();
  const ocrProcesses = Math.max(1, Math.floor(os.availableParallelism() / jobs));
  const settings = { store: address, configuration, ocrProcesses };
  const pool = openWorkerPool({ size: jobs, settings, signal: interruption.signal });
  const scheduler = openScheduler({ pool, store, build, retry, signal: closing.signal });
  const pending = new Map<string, { name: string; done: Promise<void> }>();
  const run = async (document: QueuedDocument, offer?: ModelsOffer): Promise<void> => {
    const original = { path: '', name: document.name, sha256: document.id, size: document.size, stored: true } as const;
    const result = await withOneEngine(
      scheduler.run,
      configuration,
      offer,
    )({ original, attemptsBefore: 0, deliver: false });
    pending.delete(document.id);
    if (result.status !== 'stopped') report(document, result, options);
    // A worker could not be started. The document was accepted, so it goes back into the queue.
    else if (!closing.signal.aborted) setTimeout(add, queueLimits.probeMilliseconds, document).unref();
  };
  const add = (document: QueuedDocument, offer?: ModelsOffer): void => {
    if (!pending.has(document.id)) pending.set(document.id, { name: document.name, done: run(document, offer) });
  };
  try {
    for await (const due of takeBacklog(store, build.version)) add({ ...due, batch: null, priority: 'bulk' });
  } catch (error) {
    ignoreReadOnly(error);
  }
  // No job outlives a killed server. `verify` reports the keys that this cannot write.
  const keysUpdated = updateAllCurrentKeys(store, closing.signal).catch(() => undefined);
  return {
    add,
    placeOf: async (id) => (pending.has(id) ? { queue: 'read', active: scheduler.isRunning(id) } : null),
    nameOf: async (id) => pending.get(id)?.name,
    depth: async () => ({ read: { ...idle, ...scheduler.depth() }, ocr: idle, extract: idle, emit: idle }),
    workers: async () => jobs,
    async close() {
      closing.abort();
      const timer = setTimeout(() => interruption.abort(), graceSeconds * 1000);
      await Promise.all(pending.values().map(({ done }) => done));
      clearTimeout(timer);
      await keysUpdated;
      await pool.close();
    },
  };
}

function report({ id, name, batch }: QueuedDocument, result: Result, { build, log, emit }: LocalQueueOptions): void {
  log.write(doneEvent({ sha256: id, name }, build.version, result));
  const { status, fault, summary, passages } = result;
  if (fault !== null && !isTransient(fault.code)) emit({ kind: 'failed', queue: 'emit', id, code: fault.code });
  else if (status === 'read' || status === 'partly-read')
    emit({
      kind: 'done',
      queue: 'emit',
      result: { id, batch, status, pages: summary?.pages ?? null, passages: [...passages] },
    });
}
