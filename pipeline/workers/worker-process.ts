// The parent's side of one worker process: sends it documents, and kills it when it exceeds a limit.

import { type ChildProcess, fork } from 'node:child_process';
import { addAbortListener } from 'node:events';
import type { Readable } from 'node:stream';
import type { Configuration } from '../config/configuration.ts';
import type { ModelSettings } from '../model/settings.ts';
import type { ProfileOffer } from '../profiles/offer.ts';
import { cancelled, type Fault, failedWith, faultOf, type Result, stoppedBy, type Task } from '../run/result.ts';
import type { PooledProcess } from '../sandbox/process-pool.ts';
import type { WorkerLimits } from './limits.ts';

/** What a worker is told when it starts. */
export interface WorkerSettings {
  /** Address of the store (`openStore`), null to store nothing. */
  readonly store: string | null;
  readonly configuration: Configuration;
  /** Only without a store. */
  readonly offer?: ProfileOffer | undefined;
  /** Only without a store: deliver one record per meeting. */
  readonly split?: boolean | undefined;
  /** Only without a store. */
  readonly model?: ModelSettings | undefined;
  /** Only without a store: deliver the explanation of each meeting. */
  readonly explain?: boolean | undefined;
  /** Pages it may OCR at the same time. */
  readonly ocrProcesses: number;
}

/** From a worker: a heartbeat whenever it makes progress, or the result of its document. */
export type WorkerMessage = 'heartbeat' | Result;

/** To a worker. */
export type WorkerCommand =
  | { readonly kind: 'start'; readonly settings: WorkerSettings }
  | { readonly kind: 'task'; readonly task: Task }
  | { readonly kind: 'abort' }
  | { readonly kind: 'close' };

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

const heapFlags: readonly string[] = [
  // V8 would let the heap grow up to fourfold before it collects garbage.
  '--heap-growing-percent=50',
  // In megabytes. The young generation takes twice this, and the default is 64.
  '--max-semi-space-size=32',
];

const compilerFlags: readonly string[] = [
  // V8 would compile each of the rules' many regular expressions twice: to bytecode, then to machine code.
  '--no-regexp-tier-up',
  // It would also optimise much of the tagger's WebAssembly, which costs memory. Only a few functions gain.
  '--wasm-tiering-budget=2000000000',
];

export function startWorker({ settings, program, limits }: WorkerOptions): WorkerProcess {
  const child = fork(program, {
    execArgv: [`--max-old-space-size=${limits.heapMegabytes}`, ...heapFlags, ...compilerFlags],
    windowsHide: true,
    serialization: 'advanced',
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  const errorOutput = collect(child.stderr);
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()));
  /** Set once the process is dying: the result for the documents that it was working on. */
  let lastResult: Result | null = null;
  const pending: { readonly resolve: (result: Result) => void; readonly timer: NodeJS.Timeout }[] = [];
  const send = (command: WorkerCommand): void => void (child.connected && child.send(command));
  const killWith = (result: Result): void => {
    lastResult ??= result;
    child.kill('SIGKILL');
  };
  child.on('message', (message: WorkerMessage) => {
    if (message !== 'heartbeat') pending.shift()?.resolve(message);
    for (const { timer } of pending) timer.refresh();
  });
  child.on('error', (error) => {
    lastResult ??= stoppedBy(faultOf(error, 'intake'));
  });
  child.on('close', () => {
    lastResult ??= failedWith(causeOfExit(child, errorOutput(), limits));
    for (const { resolve } of pending.splice(0)) resolve(lastResult);
  });
  send({ kind: 'start', settings });
  return {
    async run(task, interrupt, kill) {
      const { promise, resolve } = Promise.withResolvers<Result>();
      using timer = setTimeout(() => killWith(failedWith(timedOut(limits))), limits.documentSeconds * 1000);
      using _onInterrupt = addAbortListener(interrupt, () => send({ kind: 'abort' }));
      using _onKill = kill && addAbortListener(kill, () => killWith(cancelled));
      pending.push({ resolve, timer });
      send({ kind: 'task', task });
      return await promise;
    },
    isReusable: () => lastResult === null && child.connected,
    async end() {
      send({ kind: 'close' });
      using _timer = setTimeout(() => child.kill('SIGKILL'), limits.closeSeconds * 1000);
      await closed;
    },
  };
}

function collect(stderr: Readable | null): () => string {
  let text = '';
  stderr?.setEncoding('utf8').on('data', (chunk: string) => {
    if (text.length < maxErrorLength) text += chunk;
  });
  return () => text.slice(0, maxErrorLength).trim();
}

function timedOut({ documentSeconds }: WorkerLimits): Fault {
  return fault('limit', `The document exceeded the limit worker.documentSeconds = ${documentSeconds}.`);
}

function causeOfExit(child: ChildProcess, errorOutput: string, { heapMegabytes }: WorkerLimits): Fault {
  if (child.signalCode === outOfMemory.signal || child.exitCode === outOfMemory.code)
    return fault('limit', `The document exceeded the limit worker.heapMegabytes = ${heapMegabytes}.`);
  const how = child.signalCode ?? `exit code ${child.exitCode}`;
  return fault('internal', `The worker exited without a result (${how}). ${errorOutput}`.trim());
}

/** A dead worker cannot name its stage. Reading and OCR have their own processes, so it was a later one. */
function fault(code: Fault['code'], message: string): Fault {
  return { code, message, stage: 'extract' };
}
