// Supervises one sandboxed process: sends it one request at a time, and kills it when it exceeds a limit.
import { addAbortListener } from 'node:events';
import { MinutebookError } from '../errors.ts';
import { lineFrames } from './line-frames.ts';
import { watchMemory } from './memory-watch.ts';
import type { PooledProcess } from './process-pool.ts';
import type { ProgramSource } from './sandbox.ts';
import { killSandboxed, type SandboxedChild, startSandboxed } from './sandboxed-child.ts';

export interface SupervisedProgram extends ProgramSource {
  /** How error messages name it, such as "PDF reader". */
  readonly label: string;
  /** Prefix of its limits' names in `--limit`, such as "ocr.". */
  readonly limitPrefix?: string;
  /** Requests after which the process is replaced, because leaks add up. */
  readonly maxRequests: number;
  /** A process that dies holding this share of its memory limit counts as out of memory. */
  readonly outOfMemoryShare: number;
  /** Bytes it may print in one line, and for one request. */
  readonly output: { readonly lineBytes: number; readonly outputBytes: number };
}

export interface Timeout {
  /** The limit's name, for the error message. */
  readonly name: string;
  readonly seconds: number;
}

/** What a line of output means. `invalid` kills the process; `retire` replaces it before the next request. */
export type Reply<Value> =
  | { readonly kind: 'progress'; readonly restartsTimeout?: boolean }
  | { readonly kind: 'invalid' }
  | { readonly kind: 'done'; readonly value: Value; readonly retire?: boolean }
  | { readonly kind: 'failed'; readonly error: MinutebookError };

/** One request and the parser of its response. */
export interface Exchange<Value> {
  readonly request: object;
  readonly timeout: Timeout;
  /** The longest silence between two lines. */
  readonly stallTimeout?: Timeout;
  /** The line is untrusted. `peakBytes` is the most memory seen during this request. */
  parse(line: Buffer, peakBytes: number): Reply<Value>;
}

export interface SupervisedProcess extends PooledProcess {
  /** Rejects with a MinutebookError or the abort reason. If the process is killed, it has exited by then. */
  send<Value>(exchange: Exchange<Value>, signal: AbortSignal): Promise<Value>;
}

interface State {
  readonly program: SupervisedProgram;
  readonly child: SandboxedChild;
  pending: { onLine(line: Buffer): void; onExit(): void } | null;
  killReason: Error | null;
  requestsLeft: number;
  exited: boolean;
}

/** Starts the process. A request may be sent at once; it waits in the pipe until the program has loaded. */
export function startSupervised(program: SupervisedProgram): SupervisedProcess {
  const child = startSandboxed(program);
  const state: State = {
    program,
    child,
    pending: null,
    killReason: null,
    requestsLeft: program.maxRequests,
    exited: false,
  };
  const frames = lineFrames(program.output);
  const outputLimits = program.limitPrefix ? `${program.limitPrefix}lineBytes` : 'outputBytes or lineBytes';
  const exit = Promise.withResolvers<void>();
  const onExit = (): void => {
    state.exited = true;
    child.stdout.destroy();
    state.pending?.onExit();
    exit.resolve();
  };
  child.once('exit', onExit).once('error', onExit);
  child.stdout.on('data', (chunk: Buffer) => {
    const lines = frames.take(chunk);
    if (lines === null) kill(state, crash(program, `printed more than the limit ${outputLimits}`));
    for (const line of lines ?? []) if (state.killReason === null) state.pending?.onLine(line);
  });
  return {
    send(exchange, signal) {
      frames.restart();
      return send(state, exchange, signal);
    },
    isReusable: () => !state.exited && state.killReason === null && state.requestsLeft > 0,
    end() {
      kill(state, crash(program, 'was stopped'));
      return exit.promise;
    },
  };
}

function send<Value>(state: State, exchange: Exchange<Value>, signal: AbortSignal): Promise<Value> {
  const { program, child } = state;
  const { promise, resolve, reject } = Promise.withResolvers<Value>();
  const startTimer = (timeout: Timeout): NodeJS.Timeout =>
    setTimeout(() => kill(state, timedOut(program, timeout)), timeout.seconds * 1000);
  const total = startTimer(exchange.timeout);
  const stall = exchange.stallTimeout && startTimer(exchange.stallTimeout);
  const memory = watchMemory(child.pid ?? 0, program.limits.memoryBytes, () => kill(state, outOfMemory(program)));
  const abort = addAbortListener(signal, () => kill(state, signal.reason));
  state.requestsLeft -= 1;
  state.pending = {
    onLine(line) {
      stall?.refresh();
      const reply = exchange.parse(line, memory.peak());
      if (reply.kind === 'progress' && reply.restartsTimeout) total.refresh();
      if (reply.kind === 'invalid') kill(state, crash(program, 'sent an invalid response'));
      if (reply.kind === 'failed') reject(reply.error);
      if (reply.kind !== 'done') return;
      if (reply.retire) state.requestsLeft = 0;
      resolve(reply.value);
    },
    onExit: () => reject(state.killReason ?? causeOfExit(state, exchange.timeout, memory.peak())),
  };
  if (state.exited) state.pending.onExit();
  else child.stdin.write(`${JSON.stringify(exchange.request)}\n`);
  return promise.finally(() => {
    state.pending = null;
    clearTimeout(total);
    clearTimeout(stall);
    memory.stop();
    abort[Symbol.dispose]();
  });
}

function kill(state: State, reason: unknown): void {
  state.killReason ??= reason instanceof Error ? reason : new Error('Aborted', { cause: reason });
  if (!state.exited) killSandboxed(state.child);
}

function causeOfExit({ program, child }: State, timeout: Timeout, peakBytes: number): MinutebookError {
  if (child.signalCode === 'SIGXCPU') return timedOut(program, timeout);
  if (peakBytes >= program.limits.memoryBytes * program.outOfMemoryShare) return outOfMemory(program);
  return crash(program, 'crashed');
}

function timedOut({ label }: SupervisedProgram, { name, seconds }: Timeout): MinutebookError {
  return new MinutebookError('reader_timeout', `The ${label} exceeded the limit ${name} = ${seconds}.`);
}

function outOfMemory({ label, limits, limitPrefix = '' }: SupervisedProgram): MinutebookError {
  return new MinutebookError(
    'reader_memory',
    `The ${label} exceeded the limit ${limitPrefix}memoryBytes = ${limits.memoryBytes}.`,
  );
}

function crash({ label }: SupervisedProgram, what: string): MinutebookError {
  return new MinutebookError('reader_crash', `The ${label} ${what}.`);
}
