// The run logs of open batches. They keep the names of documents in the store, which outlives the queue.

import type { Store } from '#pipeline/store/objects/store.ts';
import { openRunLog, type RunLog } from '#pipeline/store/records/run-log.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface BatchLogs {
  /** The log of a batch that is open here, or of the intake itself. */
  of(batch: string | undefined): RunLog;
  open(): Promise<string>;
  end(batch: string): Promise<void>;
  close(): Promise<void>;
}

/** The log of the intake itself begins with the first document that belongs to no batch. */
export function openBatchLogs(store: Store, build: Build, command: string): BatchLogs {
  const batches = new Map<string, RunLog>();
  const started = performance.now();
  let own: RunLog | null = null;
  const begin = (): RunLog => {
    const log = openRunLog(store);
    log.write({ event: 'started', command, version: build.version, jobs: 0, documents: 0 });
    return log;
  };
  const finish = async (log: RunLog): Promise<void> => {
    log.write({ event: 'ended', interrupted: false, seconds: (performance.now() - started) / 1000 });
    await log.close();
  };
  return {
    of(batch) {
      if (batch === undefined) {
        own ??= begin();
        return own;
      }
      const log = batches.get(batch);
      if (log !== undefined) return log;
      throw new MinutebookError('bad_args', `Batch ${batch} is not open here.`);
    },
    async open() {
      const log = begin();
      batches.set(log.runId, log);
      await log.flush();
      return log.runId;
    },
    async end(batch) {
      const log = batches.get(batch);
      batches.delete(batch);
      if (log !== undefined) await finish(log);
    },
    async close() {
      const open = own === null ? [] : [own];
      await Promise.all([...batches.values(), ...open].map(finish));
    },
  };
}
