// Sends library calls to a host process, so that SQLite never blocks the caller's event loop.
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Child, type ChildOptions, forkChild } from '#pipeline/system/processes/parent.ts';
import { oldNodeAdvice } from '../../bin/node-version.mjs';
import { gracePeriod, type HostMethods, type Progress, type Results } from './methods.ts';

interface CallOptions {
  readonly signal?: AbortSignal | undefined;
  /** Each method has its own kind of progress. */
  readonly onProgress?: ((progress: never) => unknown) | undefined;
}

export interface Client {
  /** An aborted call rejects only after the host has stopped working on it. */
  call<Method extends keyof Results>(method: Method, input: object, options?: CallOptions): Promise<Results[Method]>;
  close(): Promise<void>;
}

type Host = Child<HostMethods>;

/** Milliseconds for which an idle host stays warm for the next call. */
const idleTimeout = 30_000;

/** The host starts on demand, and keeps the program alive only during a call. */
export function openClient(environment: Pick<ChildOptions, 'cwd' | 'env'> = {}): Client {
  const running = new Set<Promise<unknown>>();
  let host: Host | undefined;
  let idle: NodeJS.Timeout | undefined;
  let isClosed = false;
  return {
    async call(method, input, options = {}) {
      if (isClosed) throw new MinutebookError('bad_args', 'The archive is closed. Open it again with openArchive().');
      options.signal?.throwIfAborted();
      clearTimeout(idle);
      if (!host?.isAlive()) host = startHost(environment);
      const result = callHost(host, method, input, options);
      running.add(result);
      try {
        return (await result) as Results[typeof method];
      } finally {
        running.delete(result);
        if (running.size === 0) idle = setTimeout(() => host?.close(gracePeriod), idleTimeout).unref();
      }
    },
    async close() {
      isClosed = true;
      await Promise.allSettled(running);
      clearTimeout(idle);
      await host?.close(gracePeriod);
    },
  };
}

function startHost(environment: Pick<ChildOptions, 'cwd' | 'env'>): Host {
  if (oldNodeAdvice) throw new MinutebookError('internal', oldNodeAdvice);
  return forkChild(programPath('library-host'), {
    ...environment,
    exitError({ signalCode, exitCode }, startError) {
      const exit = `The minutebook host process exited (${signalCode ?? `code ${exitCode}`}).`;
      return new MinutebookError(
        'internal',
        startError ? `The minutebook host process does not start (${startError.message}).` : exit,
      );
    },
  });
}

/** An error of `onProgress` aborts the call, as the signal does. */
function callHost(host: Host, method: keyof Results, input: object, options: CallOptions): Promise<unknown> {
  const stop = new AbortController();
  const onAbort = (): void => stop.abort(options.signal?.reason);
  options.signal?.addEventListener('abort', onAbort);
  const onEvent = async (progress: Progress): Promise<void> => {
    try {
      if (!stop.signal.aborted) await options.onProgress?.(progress as never);
    } catch (error) {
      stop.abort(error);
    }
  };
  return host.call(method, input, { signal: stop.signal, onEvent }).finally(() => {
    options.signal?.removeEventListener('abort', onAbort);
    stop.signal.throwIfAborted();
  });
}
