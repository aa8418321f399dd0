// Lets the workers of a cluster read the documents of a run, which waits for each result.
import { setTimeout as sleep } from 'node:timers/promises';
import { queuePlaceOf } from '#pipeline/jobs/queue/jobs.ts';
import { openQueues, type Queues } from '#pipeline/jobs/queue/queues.ts';
import type { WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import { blankResult, cancelled, type Result, stoppedBy, type Task } from '#pipeline/jobs/workers/result.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, meetingsOf, readFailure, readRecord } from '#pipeline/store/records/repository.ts';
import { summariseFile } from '#pipeline/store/records/summary.ts';
import { defaultConfiguration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { storeOriginal } from '../register.ts';

/** Documents of one run that wait in the queue at a time. */
const size = 32;
const pollMilliseconds = 500;

/** `local` reads what no worker does, as when none runs with the options of the file, or Redis is away. */
export async function openQueuePool(
  redis: URL,
  store: Store,
  local: WorkerPool,
  signal: AbortSignal,
): Promise<WorkerPool> {
  const place = await queuePlaceOf(store);
  const byVersion = new Map<string, Queues>();

  async function queued({
    original,
    attemptsBefore,
    configuration = defaultConfiguration,
  }: Task): Promise<Result | null> {
    const { version } = buildWith(configuration);
    const queues = byVersion.getOrInsertComputed(version, () => openQueues({ redis, place, version, patient: false }));
    if ((await queues.workers()) === 0) return null;
    await storeOriginal(store, original);
    const { sha256: id, name } = original;
    const engine = configuration.ocrEngine === 'tesseract.js' && { ocrEngine: configuration.ocrEngine };
    await queues.add('read', [
      { id, name, size: original.size, priority: 'bulk', batch: null, attemptsBefore, passages: [], ...engine },
    ]);
    while ((await queues.alive([id])).size > 0) {
      if ((await queues.workers()) === 0) return null;
      await sleep(pollMilliseconds, null, { signal });
    }
    return storedResult(store, id, version);
  }

  return {
    size,
    async run(task) {
      try {
        return (await queued(task)) ?? (await local.run(task));
      } catch (error) {
        if (signal.aborted) return cancelled;
        const fault = faultOf(error, 'intake');
        return fault.code === 'queue_unavailable' ? local.run(task) : stoppedBy(fault);
      }
    },
    close: async () => void (await Promise.all([local, ...byVersion.values()].map((each) => each.close()))),
  };
}

/** Null if the job has ended without one. */
async function storedResult(store: Store, id: string, version: string): Promise<Result | null> {
  const file = await documentState(store, id);
  if (file.pending !== null) return null;
  const failure = await readFailure(store, file.failure);
  if (failure) {
    const { code, message, stage, advice } = failure;
    return { ...blankResult, status: 'failed', failure, fault: { code, message, stage, advice } };
  }
  const loaded = await Array.fromAsync(await meetingsOf(store, file, version), ({ record }) =>
    readRecord(store, record),
  );
  const records = loaded.flatMap((each) => each?.record ?? []);
  if (records.length === 0) return null;
  const summary = summariseFile(records);
  return { ...blankResult, status: summary.status, summary };
}
