// The intake of a server without Redis: uploads are processed on this machine.

import os from 'node:os';
import type { Configuration } from '../../pipeline/config/configuration.ts';
import { readLimits } from '../../pipeline/limits.ts';
import { finalStatus, type NewDocument, openAdmitter } from '../../pipeline/queue/admission.ts';
import { statusOfBatch } from '../../pipeline/queue/batch.ts';
import { openBatchLogs } from '../../pipeline/queue/batch-logs.ts';
import type { WatchEvent } from '../../pipeline/queue/watch.ts';
import { takeBacklog } from '../../pipeline/records/backlog.ts';
import { doneEvent } from '../../pipeline/run/batch.ts';
import { buildWith } from '../../pipeline/run/run.ts';
import { isReadOnly } from '../../pipeline/store/faults.ts';
import { keys } from '../../pipeline/store/keys.ts';
import type { Store } from '../../pipeline/store/store.ts';
import type { ServerIntake } from './app.ts';
import { openLocalQueue } from './local-queue.ts';

export interface LocalIntakeOptions {
  readonly store: Store;
  /** The store's address, for the worker processes. */
  readonly address: string;
  readonly configuration: Configuration;
  /** Concurrent documents. */
  readonly jobs: number;
  /** Grace period for running documents at shutdown. */
  readonly graceSeconds: number;
}

/** Opens the intake and queues the store's backlog. Rejects if the store is unavailable. */
export async function openLocalIntake(options: LocalIntakeOptions): Promise<ServerIntake> {
  const { store, address, configuration, jobs, graceSeconds } = options;
  const build = buildWith(configuration);
  const maxBytes = configuration.limits.fileBytes ?? readLimits.fileBytes;
  const logs = openBatchLogs(store, build, 'serve');
  const own = await logs.of(undefined);
  const listeners = new Set<(event: WatchEvent) => void>();
  const queue = openLocalQueue({
    store,
    build,
    jobs,
    settings: {
      store: address,
      configuration,
      ocrProcesses: Math.max(1, Math.floor(os.availableParallelism() / jobs)),
    },
    onEnd: ({ id, name }, result) => own.write(doneEvent({ sha256: id, name }, build.version, result)),
    tell: (event) => {
      for (const listener of listeners) listener(event);
    },
  });
  const resume = async (): Promise<void> => {
    for await (const left of takeBacklog(store, build.version)) queue.add({ ...left, batch: null });
  };
  await resume().catch(ignoreReadOnly);
  const enqueue = (document: NewDocument): void => queue.add(document);
  const { accept, acceptSource } = openAdmitter({ store, build, logs, maxBytes, enqueue });
  return {
    build,
    accept,
    acceptSource,
    openBatch: logs.open,
    closeBatch: logs.end,
    async standing(id) {
      const ended = await finalStatus(store, id, build.version);
      if (ended !== null) return ended;
      const status = queue.placeOf(id);
      if (status !== null) return { id, status, queue: 'read' };
      return (await store.stat(keys.original(id))) === null ? null : { id, status: 'unqueued' };
    },
    batch: (batch) => statusOfBatch(store, batch),
    async depth() {
      const none = { waiting: 0, active: 0, delayed: 0 };
      return { read: { ...none, ...queue.depth() }, ocr: none, extract: none, emit: none };
    },
    workers: async () => jobs,
    watch(listener) {
      listeners.add(listener);
      return { close: () => void listeners.delete(listener) };
    },
    async close() {
      await queue.close(graceSeconds);
      await logs.close().catch(ignoreReadOnly);
    },
  };
}

/** A server on a read-only store still serves its records. */
function ignoreReadOnly(error: unknown): void {
  if (!isReadOnly(error)) throw error;
}
