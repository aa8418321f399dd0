// Processes documents in a pool of worker processes, each with its own PDF reader and one document at a time.
//
// Validating pages and extracting facts take as long as reading, so a single process would be the bottleneck from the
// second core on. Workers are processes because V8 ends the whole process when one thread allocates too much at once:
// with threads, one document could stop an import.

import { checkModelFiles } from '#pipeline/stages/tagger/model-files.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { type WorkerLimits, workerLimits } from '#pipeline/system/config/worker-limits.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { openProcessPool } from '#pipeline/system/processes/pool.ts';
import { cancelled, type Result, stoppedBy, type Task } from './result.ts';
import { startWorker, type WorkerProcess, type WorkerSettings } from './worker-process.ts';

export interface WorkerPool {
  readonly size: number;
  /**
   * Processes one document on the next free worker. Never rejects; a worker that dies fails only its document. When
   * `signal` aborts, the worker is killed at once and writes nothing more.
   */
  run(task: Task, signal?: AbortSignal): Promise<Result>;
  /** Shuts down the workers and their child processes. */
  close(): Promise<void>;
}

export interface WorkerPoolOptions {
  /** Documents processed at the same time. */
  readonly size: number;
  readonly settings: WorkerSettings;
  /** Graceful interruption: running and waiting documents end as `stopped`. */
  readonly signal: AbortSignal;
  /** For tests: a replacement for the worker program. */
  readonly program?: URL;
  /** Limits that differ from `workerLimits` and the configuration. */
  readonly limits?: Partial<WorkerLimits>;
}

/** Opens the pool; each worker starts with its first document. Throws if the tagger's model is damaged. */
export function openWorkerPool(options: WorkerPoolOptions): WorkerPool {
  const { size, signal: interruption } = options;
  const pool = openProcessPool(size, workerStarter(options));
  return {
    size,
    run(task, kill) {
      const stop = AbortSignal.any(kill ? [interruption, kill] : [interruption]);
      return pool
        .use((current) => current().run(task, stop, kill), stop)
        .catch((error: unknown) => {
          const isAborted = stop.aborted || (error instanceof Error && error.name === 'AbortError');
          return isAborted ? cancelled : stoppedBy(faultOf(error, 'intake'));
        });
    },
    close: pool.close,
  };
}

/** Returns a function that starts one worker. Throws if the tagger's model is damaged. */
export function workerStarter({ settings, ...options }: WorkerPoolOptions): () => WorkerProcess {
  if (settings.configuration.tagger !== false) checkModelFiles();
  const program = options.program ?? programPath('worker');
  const limits = { ...workerLimits, ...settings.configuration.workerLimits, ...options.limits };
  return () => startWorker({ settings, program, limits });
}
