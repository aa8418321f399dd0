// Sends library calls to a host process. The caller may be on Node.js 20, and SQLite never blocks its event loop.
import { type ChildProcess, fork } from 'node:child_process';
import { programPath } from '../../pipeline/config/installation.ts';
import { runtimeAdvice, runtimePath } from '../../pipeline/config/runtime.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { CallContext, Request, Response, Results } from './protocol.ts';

type CallOptions = { readonly [Key in keyof CallContext]?: CallContext[Key] | undefined };

export interface Client {
  /** An aborted call rejects only after the host has stopped working on it. */
  call<Method extends keyof Results>(method: Method, input: object, options?: CallOptions): Promise<Results[Method]>;
  close(): Promise<void>;
}

interface Host {
  readonly child: ChildProcess;
  readonly listeners: Map<number, (response: Response) => void>;
  readonly exited: Promise<void>;
}

/** Milliseconds for which an idle host stays warm for the next call. */
const idleTimeout = 30_000;

/** The host starts on demand, and keeps the program alive only during a call. */
export function openClient(environment: { readonly cwd?: string; readonly env?: NodeJS.ProcessEnv } = {}): Client {
  const running = new Set<Promise<unknown>>();
  let host: Host | null = null;
  let idle: NodeJS.Timeout | undefined;
  let lastId = 0;
  let isClosed = false;
  const disconnect = (): void => void (host?.child.connected && host.child.disconnect());
  const keepAlive = (mode: 'ref' | 'unref'): void => {
    host?.child[mode]();
    host?.child.channel?.[mode]();
    clearTimeout(idle);
    if (mode === 'unref') idle = setTimeout(disconnect, idleTimeout).unref();
  };
  return {
    async call(method, input, options = {}) {
      if (isClosed) throw new MinutebookError('bad_args', 'The archive is closed. Open it again with openArchive().');
      options.signal?.throwIfAborted();
      if (!host?.child.connected) host = startHost(environment);
      keepAlive('ref');
      lastId += 1;
      const result = exchange(host, { kind: 'call', id: lastId, method, input }, options);
      running.add(result);
      try {
        return (await result) as Results[typeof method];
      } finally {
        running.delete(result);
        if (running.size === 0) keepAlive('unref');
      }
    },
    async close() {
      isClosed = true;
      await Promise.allSettled(running);
      keepAlive('ref');
      disconnect();
      await host?.exited;
    },
  };
}

function startHost(environment: object): Host {
  const child = fork(programPath('library-host'), {
    ...environment,
    execPath: runtimePath(),
    execArgv: [],
    windowsHide: true,
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  const listeners: Host['listeners'] = new Map();
  child.on('message', (response: Response) => listeners.get(response.id)?.(response));
  const exited = new Promise<string>((resolve) => {
    child.on('error', (error) => resolve(runtimeAdvice(`it does not start (${error.message})`)));
    child.on('exit', (code, signal) => resolve(`The minutebook host process exited (${signal ?? `code ${code}`}).`));
  }).then((message) => {
    for (const [id, listener] of listeners) listener({ kind: 'error', id, code: 'internal', message });
  });
  return { child, listeners, exited };
}

async function exchange({ child, listeners }: Host, request: Request, options: CallOptions): Promise<unknown> {
  const { id } = request;
  const stop = new AbortController();
  const onAbort = (): void => stop.abort(options.signal?.reason);
  // A failed send means that the host has died, which its exit reports.
  const send = (message: Request): void => void child.send(message, () => undefined);
  send(request);
  stop.signal.addEventListener('abort', () => send({ kind: 'abort', id }));
  options.signal?.addEventListener('abort', onAbort);
  const last = await new Promise<Exclude<Response, { kind: 'progress' }>>((resolve) => {
    listeners.set(id, async (response) => {
      if (response.kind !== 'progress') return resolve(response);
      try {
        if (!stop.signal.aborted) await options.onProgress?.(response.progress);
      } catch (error) {
        stop.abort(error);
      }
    });
  });
  listeners.delete(id);
  options.signal?.removeEventListener('abort', onAbort);
  stop.signal.throwIfAborted();
  if (last.kind === 'error') throw new MinutebookError(last.code, last.message);
  return last.value;
}
