// The child's side of the protocol: answers calls, and ends with its parent.

import { faultOf } from '../faults.ts';
import { stopSignals } from '../stop-signals.ts';
import { wakeThreadPoolRegularly } from '../thread-pool.ts';
import type { Call, Methods, RemoteError, Reply, Request } from './protocol.ts';

/** Says what the parent is told about an error. If it throws, the process crashes. */
export type DescribeError = (error: unknown, method: string) => RemoteError;

export interface ServeOptions {
  /** By default, an error keeps its code, and one without a code is `internal`. */
  readonly describeError?: DescribeError;
  /** Milliseconds that cancelled calls get once the parent has died. Without it, the process always ends at once. */
  readonly gracePeriod?: number;
  /** Runs after the last call of a graceful shutdown. */
  readonly onClose?: () => Promise<unknown>;
}

/** Answers calls concurrently on the IPC channel. Node.js holds back those that arrive while the program loads. */
export function serve(methods: Methods, { describeError = faultOf, gracePeriod, onClose }: ServeOptions = {}): void {
  wakeThreadPoolRegularly();
  const calls = new Map<number, { readonly stop: AbortController; readonly answered: Promise<unknown> }>();
  // A failed send means that the parent has gone, which `disconnect` handles.
  const send = (reply: Reply): Promise<unknown> => {
    const { promise, resolve } = Promise.withResolvers();
    process.send?.(reply, resolve);
    return promise;
  };
  let isClosing = false;
  const close = (): void => {
    if (gracePeriod === undefined) process.exit();
    if (!process.connected) setTimeout(() => process.exit(), gracePeriod);
    if (isClosing) return;
    isClosing = true;
    for (const { stop } of calls.values()) stop.abort();
    void Promise.all(Array.from(calls.values(), ({ answered }) => answered))
      .then(onClose)
      .finally(() => process.exit());
  };
  process.on('message', (request: Request) => {
    if (request.kind === 'close') return close();
    if (request.kind === 'cancel') return calls.get(request.id)?.stop.abort();
    const stop = new AbortController();
    const answered = answer(methods, request, stop.signal, send, describeError);
    calls.set(request.id, { stop, answered: answered.finally(() => calls.delete(request.id)) });
  });
  // The parent may have exited while this program was loading.
  if (!process.connected) process.exit();
  process.on('disconnect', close);
  // A terminal sends Ctrl-C to every process; the parent decides what it means.
  if (gracePeriod !== undefined) for (const signal of stopSignals) process.on(signal, () => undefined);
}

/** Runs one call, and resolves when its result or error has been sent. */
export async function answer(
  methods: Methods,
  { id, method, input }: Call,
  signal: AbortSignal,
  send: (reply: Reply) => unknown,
  describeError: DescribeError,
): Promise<void> {
  try {
    const run = methods[method];
    if (run === undefined) throw new Error(`There is no method ${method}.`);
    const value = await run(input as never, { signal, emit: (value) => void send({ kind: 'event', id, value }) });
    await send({ kind: 'result', id, value });
  } catch (error) {
    const { code, message } = describeError(error, method);
    await send({ kind: 'error', id, code, message });
  }
}
