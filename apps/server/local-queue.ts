// The queue of a server without Redis: runs uploaded documents through the local scheduler.
import type { Build } from '../../pipeline/config/build.ts';
import { queueLimits } from '../../pipeline/queue/limits.ts';
import type { WatchEvent } from '../../pipeline/queue/watch.ts';
import { isTransient, type Result, type Task } from '../../pipeline/run/result.ts';
import { openScheduler, type RetryPolicy } from '../../pipeline/run/scheduler.ts';
import type { Store } from '../../pipeline/store/store.ts';
import { openWorkerPool } from '../../pipeline/workers/pool.ts';
import type { WorkerSettings } from '../../pipeline/workers/worker-process.ts';

/** A document whose original is in the store. */
export interface QueuedDocument {
  readonly id: string;
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  readonly batch: string | null;
}

export interface LocalQueue {
  /** Queues a document, unless it is queued or running already. */
  add(document: QueuedDocument): void;
  placeOf(id: string): 'queued' | 'working' | null;
  depth(): { readonly waiting: number; readonly active: number };
  /** Gives running documents time to finish; the rest resume at the next start. */
  close(graceSeconds: number): Promise<void>;
}

export interface LocalQueueOptions {
  readonly store: Store;
  readonly build: Build;
  readonly settings: WorkerSettings;
  readonly jobs: number;
  onEnd(document: QueuedDocument, result: Result): void;
  tell(event: WatchEvent): void;
}

/** A server outlives an outage of its store, so it never stops retrying. */
const retry: RetryPolicy = {
  retries: Number.POSITIVE_INFINITY,
  minTimeout: queueLimits.probeMilliseconds,
  maxTimeout: queueLimits.probeMilliseconds,
};

export function openLocalQueue(options: LocalQueueOptions): LocalQueue {
  const { store, build, settings, jobs } = options;
  const closing = new AbortController();
  const interruption = new AbortController();
  const pool = openWorkerPool({ size: jobs, settings, signal: interruption.signal });
  const scheduler = openScheduler({ pool, store, build, retry, signal: closing.signal });
  const pending = new Map<string, Promise<void>>();
  const run = async (document: QueuedDocument): Promise<void> => {
    const result = await scheduler.run(taskOf(document));
    pending.delete(document.id);
    if (result.status !== 'stopped') finish(options, document, result);
    // A worker could not be started. The document was accepted, so it goes back into the queue.
    else if (!closing.signal.aborted) setTimeout(add, queueLimits.probeMilliseconds, document).unref();
  };
  const add = (document: QueuedDocument): void => {
    if (!pending.has(document.id)) pending.set(document.id, run(document));
  };
  return {
    add,
    placeOf: (id) => (scheduler.isRunning(id) ? 'working' : pending.has(id) ? 'queued' : null),
    depth: scheduler.depth,
    async close(graceSeconds) {
      closing.abort();
      const timer = setTimeout(() => interruption.abort(), graceSeconds * 1000);
      await Promise.all(pending.values());
      clearTimeout(timer);
      await pool.close();
    },
  };
}

function taskOf({ id, name, size }: QueuedDocument): Task {
  return { original: { path: '', name, sha256: id, size, stored: true }, attemptsBefore: 0, deliver: false };
}

function finish({ onEnd, tell }: LocalQueueOptions, document: QueuedDocument, result: Result): void {
  onEnd(document, result);
  const { id, batch } = document;
  const { status, fault, summary, passages } = result;
  if (fault !== null && !isTransient(fault.code)) tell({ kind: 'failed', queue: 'emit', id, code: fault.code });
  else if (status === 'read' || status === 'partly-read')
    tell({
      kind: 'done',
      queue: 'emit',
      result: { id, batch, status, pages: summary?.pages ?? null, passages: [...passages] },
    });
}
