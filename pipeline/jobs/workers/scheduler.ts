// The local scheduler of the CLI, the library and a server without Redis: queues tasks and retries transient errors.
import PQueue from 'p-queue';
import pRetry, { type Options as RetryOptions } from 'p-retry';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import { settleFault } from './document.ts';
import type { WorkerPool } from './pool.ts';
import { cancelled, type Result, type Task } from './result.ts';

/** Exponential backoff; times are in milliseconds. */
export type RetryPolicy = Pick<RetryOptions, 'retries' | 'minTimeout' | 'maxTimeout'>;

export interface SchedulerOptions {
  readonly pool: WorkerPool;
  readonly store: Store;
  readonly build: Build;
  /** For documents stopped by a transient error, such as a full disk or an unreachable store. */
  readonly retry: RetryPolicy;
  /** Once aborted, no task starts or is retried; running ones finish. */
  readonly signal: AbortSignal;
}

export interface Scheduler {
  /** Runs the task when a worker is free. Never rejects. */
  run(task: Task): Promise<Result>;
  isRunning(id: string): boolean;
  depth(): { readonly waiting: number; readonly active: number };
}

export function openScheduler(options: SchedulerOptions): Scheduler {
  const queue = new PQueue({ concurrency: options.pool.size });
  return {
    run: (task) => queue.add(() => runWithRetries(task, options), { id: task.original.sha256 }),
    isRunning: (id) => queue.runningTasks.some((task) => task.id === id),
    depth: () => ({ waiting: queue.size, active: queue.pending }),
  };
}

/** A task keeps its slot while it backs off, so an outage also pauses the queue. */
async function runWithRetries(task: Task, options: SchedulerOptions): Promise<Result> {
  let result = cancelled;
  const attempt = async (): Promise<void> => {
    result = await runOnce(task, options);
    if (result.fault !== null && isTransient(result.fault.code)) throw new Error(result.fault.message);
  };
  // When the retries run out or are aborted, the last result says why.
  await pRetry(attempt, { ...options.retry, signal: AbortSignal.any([options.signal]) }).catch(() => undefined);
  return result;
}

/** A worker that died could not store its document's failure, so that is done here. */
async function runOnce(task: Task, options: SchedulerOptions): Promise<Result> {
  const result = await options.pool.run(task);
  if (result.status !== 'failed' || result.failure !== null || result.fault === null) return result;
  return { ...result, ...(await settleFault(task, result.fault, { ...options, build: buildOf(task, options) })) };
}

/** The build that reads the task's file. */
export function buildOf({ configuration }: Pick<Task, 'configuration'>, run: { readonly build: Build }): Build {
  return configuration ? buildWith(configuration) : run.build;
}
