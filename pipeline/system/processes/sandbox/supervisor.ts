// Supervises one sandboxed process: makes one call at a time, and kills the process when it exceeds a limit.
import { addAbortListener } from 'node:events';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { PooledProcess } from '../pool.ts';
import { watchMemory } from './memory-watch.ts';
import { crash, type SandboxedProgram, startSandboxed } from './transport.ts';

export interface SupervisedProgram extends SandboxedProgram {
  /** Calls after which the process is replaced, because leaks add up. */
  readonly maxRequests: number;
  /** A process that dies holding this share of its memory limit counts as out of memory. */
  readonly outOfMemoryShare: number;
}

export interface Timeout {
  /** The limit's name, for the error message. */
  readonly name: string;
  readonly seconds: number;
}

export interface Supervision {
  /** The most memory seen during this call. */
  peakBytes(): number;
  restartTimeout(): void;
  /** Replaces the process before the next call. */
  retire(): void;
}

/** One call. Its events and result are untrusted: `onEvent` and `parse` throw if they are invalid, which kills the process. */
export interface SandboxCall<Value> {
  readonly method: string;
  readonly input: object;
  readonly timeout: Timeout;
  /** The longest wait for the next event or the result. */
  readonly stallTimeout?: Timeout;
  onEvent?(event: unknown, supervision: Supervision): void;
  parse(result: unknown, supervision: Supervision): Value;
}

export interface SupervisedProcess extends PooledProcess {
  /** Rejects with a MinutebookError or the abort reason. If the process is killed, it has exited by then. */
  call<Value>(call: SandboxCall<Value>, signal: AbortSignal): Promise<Value>;
}

/** Starts the process. A call may be made at once; it waits in the pipe until the program has loaded. */
export function startSupervised(program: SupervisedProgram): SupervisedProcess {
  const { memoryBytes } = program.limits;
  let callsLeft = program.maxRequests;
  let exceededLimit = (): MinutebookError | null => null;
  const child = startSandboxed(program, () => exceededLimit() ?? crash(program, 'crashed'));
  const startTimer = (timeout: Timeout): NodeJS.Timeout =>
    setTimeout(() => child.kill(timedOut(program, timeout)), timeout.seconds * 1000);
  return {
    async call({ method, input, timeout, stallTimeout, onEvent, parse }, signal) {
      using total = startTimer(timeout);
      using stall = stallTimeout && startTimer(stallTimeout);
      using memory = watchMemory(child.process.pid ?? 0, memoryBytes, () => child.kill(outOfMemory(program)));
      using _onAbort = addAbortListener(signal, () => child.kill(asError(signal.reason)));
      callsLeft -= 1;
      exceededLimit = () => {
        if (child.process.signalCode === 'SIGXCPU') return timedOut(program, timeout);
        return memory.peak() >= memoryBytes * program.outOfMemoryShare ? outOfMemory(program) : null;
      };
      const supervision: Supervision = {
        peakBytes: memory.peak,
        restartTimeout: () => total.refresh(),
        retire() {
          callsLeft = 0;
        },
      };
      const result = await child.call(method, input, {
        onEvent(event) {
          stall?.refresh();
          onEvent?.(event, supervision);
        },
      });
      try {
        return parse(result, supervision);
      } catch {
        throw await child.kill(crash(program, 'sent an invalid response'));
      }
    },
    isReusable: () => child.isAlive() && callsLeft > 0,
    end: () => child.kill(crash(program, 'was stopped')),
  };
}

function asError(reason: unknown): Error {
  return reason instanceof Error ? reason : new Error('Aborted', { cause: reason });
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
