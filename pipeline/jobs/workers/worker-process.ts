// The parent's side of one worker process: sends it documents, and kills it when it exceeds a limit.

import type { ChildProcess } from 'node:child_process';
import { addAbortListener } from 'node:events';
import type { Readable } from 'node:stream';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import { compilerFlags, testedFlags } from '#pipeline/system/config/compiler-flags.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import type { WorkerLimits } from '#pipeline/system/config/worker-limits.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import { forkChild } from '#pipeline/system/processes/parent.ts';
import type { PooledProcess } from '#pipeline/system/processes/pool.ts';
import type { CallContext } from '#pipeline/system/processes/protocol.ts';
import { cancelled, failedWith, type Result, stoppedBy, type Task } from './result.ts';

/** What a worker is told when it starts. */
export interface WorkerSettings {
  /** Address of the store (`openStore`), null to store nothing. */
  readonly store: string | null;
  readonly configuration: Configuration;
  /** Only without a store. */
  readonly offer?: ProfileOffer | undefined;
  /** Only without a store: deliver one record per meeting. */
  readonly split?: boolean | undefined;
  /** Only without a store: the address of one in which a language model has read the same files. */
  readonly prepared?: string | undefined;
  /** Only without a store: deliver the explanation of each meeting. */
  readonly explain?: boolean | undefined;
  /** Pages it may OCR at the same time. */
  readonly ocrProcesses: number;
}

export type WorkerMethods = {
  start(settings: WorkerSettings): void;
  /**
   * Results come in the order of the calls, but none waits for a document that needs OCR. An event is a heartbeat: the
   * worker has made progress.
   */
  run(task: Task, context: CallContext<null>): Promise<Result>;
};

export interface WorkerOptions {
  readonly settings: WorkerSettings;
  readonly program: URL | string;
  readonly limits: WorkerLimits;
}

export interface WorkerProcess extends PooledProcess {
  /** Never rejects. `interrupt` asks the worker to stop the document; `kill` ends the process at once. */
  run(task: Task, interrupt: AbortSignal, kill?: AbortSignal): Promise<Result>;
}

/** Characters kept of a dying worker's standard error: the first lines of a stack trace. */
const maxErrorLength = 500;

/** V8 aborts when it runs out of memory; Windows and some shells report that as exit code 134. */
const outOfMemory = { signal: 'SIGABRT', code: 134 } as const;

const heapFlags = ({ heapMegabytes }: WorkerLimits): string[] => [
  `--max-old-space-size=${heapMegabytes}`,
  ...testedFlags([
    // With V8's small initial heap, loading the word lists and the model sets off several full garbage collections.
    `--initial-old-space-size=${Math.min(224, Math.ceil(heapMegabytes / 4))}`,
    // V8 would let the heap grow up to fourfold before it collects garbage.
    '--heap-growing-percent=100',
    // In megabytes. The young generation takes twice this. By default it starts small and grows to 64.
    '--min-semi-space-size=32',
    '--max-semi-space-size=32',
  ]),
];

export function startWorker({ settings, program, limits }: WorkerOptions): WorkerProcess {
  const child = forkChild<WorkerMethods>(program, {
    execArgv: [...heapFlags(limits), ...compilerFlags],
    serialization: 'advanced',
    stderr: 'pipe',
    exitError: (process, startError) => startError ?? causeOfExit(process, errorOutput(), limits),
  });
  const errorOutput = collect(child.process.stderr);
  // A document may be waiting for another one in its worker, so any progress restarts every clock.
  const timers = new Set<NodeJS.Timeout>();
  child.process.on('message', () => {
    for (const timer of timers) timer.refresh();
  });
  // If it dies meanwhile, its documents report that.
  child.call('start', settings).catch(() => undefined);
  return {
    async run(task, interrupt, kill) {
      using timer = setTimeout(() => child.kill(timedOut(limits)), limits.documentSeconds * 1000);
      using _onKill = kill && addAbortListener(kill, () => child.kill(kill.reason));
      timers.add(timer);
      try {
        return await child.call('run', task, { signal: interrupt });
      } catch (error) {
        if (error === kill?.reason) return cancelled;
        // A dead worker cannot name its stage. Reading and OCR have their own processes, so it was a later one.
        if (error instanceof MinutebookError) return failedWith(faultOf(error, 'extract'));
        return stoppedBy(faultOf(error, 'intake'));
      } finally {
        timers.delete(timer);
      }
    },
    isReusable: child.isAlive,
    end: () => child.close(limits.closeSeconds * 1000),
  };
}

function collect(stderr: Readable | null): () => string {
  let text = '';
  stderr?.setEncoding('utf8').on('data', (chunk: string) => {
    if (text.length < maxErrorLength) text += chunk;
  });
  return () => text.slice(0, maxErrorLength).trim();
}

function timedOut({ documentSeconds }: WorkerLimits): MinutebookError {
  return new MinutebookError('limit', `The document exceeded the limit worker.documentSeconds = ${documentSeconds}.`);
}

function causeOfExit(child: ChildProcess, errorOutput: string, { heapMegabytes }: WorkerLimits): MinutebookError {
  if (child.signalCode === outOfMemory.signal || child.exitCode === outOfMemory.code)
    return new MinutebookError('limit', `The document exceeded the limit worker.heapMegabytes = ${heapMegabytes}.`);
  const how = child.signalCode ?? `exit code ${child.exitCode}`;
  return new MinutebookError('internal', `The worker exited without a result (${how}). ${errorOutput}`.trim());
}
