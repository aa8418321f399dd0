// A worker pool for batches with spare cores. A worker holds several small documents, so that its PDF reader, its
// own stages and its writes to the store each have one to work on.
import PQueue from 'p-queue';
import { mayBeVolume } from '#pipeline/system/config/worker-limits.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { type WorkerPool, type WorkerPoolOptions, workerStarter } from './pool.ts';
import { cancelled, type Result, stoppedBy, type Task } from './result.ts';
import type { WorkerProcess } from './worker-process.ts';

/** One each for the reader, the stages and the store, and one to even out their times. */
const documentsPerWorker = 4;

interface Job {
  readonly isExclusive: boolean;
  readonly result: Promise<Result>;
  /** True once another document has been in its worker at the same time. */
  wasShared: boolean;
}

interface Slot {
  worker: WorkerProcess | null;
  readonly jobs: Set<Job>;
}

/** Runs `size` workers. If one dies with several documents, each is repeated alone, so only the cause fails. */
export function openOverlappingPool(options: WorkerPoolOptions): WorkerPool {
  const { size, signal } = options;
  const start = workerStarter(options);
  const slots = Array.from({ length: size }, (): Slot => ({ worker: null, jobs: new Set() }));
  const admissions = new PQueue({ concurrency: 1 });
  const admit = async (task: Task, isExclusive: boolean): Promise<Job | null> => {
    const slot = await freeSlot(slots, isExclusive);
    if (signal.aborted) return null;
    if (!slot.worker?.isReusable()) slot.worker = start();
    const result = slot.worker.run(task, signal).finally(() => slot.jobs.delete(job));
    const job: Job = { isExclusive, result, wasShared: false };
    slot.jobs.add(job);
    for (const each of slot.jobs) each.wasShared ||= slot.jobs.size > 1;
    return job;
  };
  const run = async (task: Task, isExclusive: boolean): Promise<Result> => {
    const job = await admissions.add(() => admit(task, isExclusive));
    const result = (await job?.result) ?? cancelled;
    const workerDied = result.status === 'failed' && result.failure === null;
    return workerDied && job?.wasShared ? run(task, true) : result;
  };
  return {
    size: size * documentsPerWorker,
    run: (task) => run(task, needsOwnWorker(task)).catch((error) => stoppedBy(faultOf(error, 'intake'))),
    async close() {
      await Promise.all(slots.map(({ worker }) => worker?.end()));
    },
  };
}

/** A document that failed before may have done so for want of time or memory. */
function needsOwnWorker(task: Task): boolean {
  return mayBeVolume(task.original.size) || task.attemptsBefore > 0;
}

/** Waits for the slot with the fewest documents among those that can take one more. */
async function freeSlot(slots: readonly Slot[], isExclusive: boolean): Promise<Slot> {
  const room = isExclusive ? 1 : documentsPerWorker;
  for (;;) {
    const [slot] = slots
      .filter(({ jobs }) => jobs.size < room && !jobs.values().some((job) => job.isExclusive))
      .sort((one, other) => one.jobs.size - other.jobs.size);
    if (slot) return slot;
    await Promise.race(slots.flatMap(({ jobs }) => Array.from(jobs, ({ result }) => result)));
  }
}
