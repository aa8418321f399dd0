// The run logs of open batches. They keep the names of documents in the store, which outlives the queue.

import type { Store } from '#pipeline/store/objects/store.ts';
import { eventsOfRun, openRunLog, type RunLog, type RunStart } from '#pipeline/store/records/run-log.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

export interface BatchLogs {
  /** The log of a batch that is open here, or of the intake itself. */
  of(batch: string | undefined): RunLog;
  /** With `continued`, the id of an earlier batch, the two are one delivery. */
  open(continued?: string): Promise<string>;
  end(batch: string): Promise<void>;
  close(): Promise<void>;
}

/** Milliseconds without a document from a bucket after which the next one begins a new delivery. */
const deliveryGap = 600_000;

const startAt = (run = new Date().toISOString()): RunStart => ({ kind: 'queue', run, delivery: run });

async function startOfBatch(store: Store, batch: string): Promise<RunStart> {
  for await (const { time } of eventsOfRun(store, batch)) return startAt(time);
  throw new MinutebookError('bad_args', `There is no batch ${batch}. Give the \`batch\` of an earlier response.`);
}

/** The log of the intake itself begins with the first document that belongs to no batch. */
export function openBatchLogs(store: Store, build: Build, command: string): BatchLogs {
  const batches = new Map<string, RunLog>();
  const started = performance.now();
  let own: RunLog | null = null;
  let lastUse = 0;
  const begin = (start = startAt()): RunLog => {
    const log = openRunLog(store, start);
    log.write({ event: 'started', time: start.run, command, version: build.version, jobs: 0, documents: 0 });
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
        if (Date.now() - lastUse > deliveryGap) own = { ...own, start: startAt() };
        lastUse = Date.now();
        return own;
      }
      const log = batches.get(batch);
      if (log !== undefined) return log;
      throw new MinutebookError('bad_args', `Batch ${batch} is not open here.`);
    },
    async open(continued) {
      const log = begin(continued === undefined ? undefined : await startOfBatch(store, continued));
      // What a bucket announces from now on has come after this batch.
      lastUse = 0;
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
