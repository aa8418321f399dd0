// The parent's side of the protocol: starts, calls and ends a child.
import { type ChildProcess, type ForkOptions, fork } from 'node:child_process';
import { MinutebookError } from '../errors.ts';
import type { CallContext, Methods, Reply, Request } from './protocol.ts';

export interface CallOptions<Event> {
  /** Asks the child to stop. The call still ends with the child's answer, so the work is over by then. */
  readonly signal?: AbortSignal | undefined;
  readonly onEvent?: ((event: Event) => void) | undefined;
}

type EventOf<Context> = Context extends CallContext<infer Event> ? Event : never;

/** It keeps the parent alive only during a call and while it ends. */
export interface Child<Api extends Methods> {
  readonly process: ChildProcess;
  /** Resolves after the exit, with the error that unanswered calls reject with. */
  readonly exited: Promise<Error>;
  /** Rejects with a MinutebookError if the method throws. */
  call<Name extends keyof Api & string>(
    method: Name,
    input: Parameters<Api[Name]>[0],
    options?: CallOptions<EventOf<Parameters<Api[Name]>[1]>>,
  ): Promise<Awaited<ReturnType<Api[Name]>>>;
  /** False as soon as it is ending. */
  isAlive(): boolean;
  /** Kills it, and ignores its further replies. Returns `exited`, which has the first `reason` given. */
  kill(reason?: Error): Promise<Error>;
  /** Shuts it down gracefully, or kills it after so many milliseconds. */
  close(milliseconds: number): Promise<void>;
}

export interface Transport {
  send(request: Request): void;
  listen(receive: (reply: Reply) => void): void;
  kill(): void;
  /** Explains an exit that the parent gave no reason for. `startError` is set if the process never ran. */
  exitError(process: ChildProcess, startError: Error | undefined): Error;
}

export interface ChildOptions extends Pick<ForkOptions, 'cwd' | 'env' | 'execArgv' | 'execPath' | 'serialization'> {
  readonly exitError: Transport['exitError'];
  readonly args?: readonly string[];
  readonly stderr?: 'inherit' | 'ignore' | 'pipe';
}

/** Starts a trusted program that calls `serve`. Calls may be made at once. */
export function forkChild<Api extends Methods>(
  program: string | URL,
  { args = [], stderr = 'inherit', exitError, ...options }: ChildOptions,
): Child<Api> {
  const child = fork(program, args, {
    execArgv: [],
    ...options,
    windowsHide: true,
    stdio: ['ignore', 'ignore', stderr, 'ipc'],
  });
  return connect(child, {
    // A failed send means that the child has died, which its exit reports.
    send: (request) => void (child.connected && child.send(request, () => undefined)),
    listen: (receive) => child.on('message', receive),
    kill: () => child.kill('SIGKILL'),
    exitError,
  });
}

interface PendingCall extends CallOptions<never> {
  resolve(value: unknown): void;
  reject(error: Error): void;
}

export function connect<Api extends Methods>(process: ChildProcess, transport: Transport): Child<Api> {
  const calls = new Map<number, PendingCall>();
  let state: 'alive' | 'ending' | 'killed' | 'exited' = 'alive';
  let killReason: Error | undefined;
  let lastId = 0;
  const keepAlive = (): void => {
    const mode = calls.size > 0 || state !== 'alive' ? 'ref' : 'unref';
    process[mode]();
    process.channel?.[mode]();
  };
  const beginEnding = (): void => {
    if (state === 'alive') state = 'ending';
    keepAlive();
  };
  process.once('disconnect', beginEnding).once('exit', beginEnding);
  // Unlike `exit`, `close` comes after the last reply.
  const exited = new Promise<Error | undefined>((resolve) => {
    process.on('error', resolve).once('close', () => resolve(undefined));
  }).then((startError) => {
    state = 'exited';
    const error = killReason ?? transport.exitError(process, startError);
    for (const { reject } of calls.values()) reject(error);
    return error;
  });
  transport.listen((reply) => {
    // Its calls stay pending, so that the exit rejects them.
    if (state === 'killed') return;
    const call = calls.get(reply.id);
    if (reply.kind !== 'event') calls.delete(reply.id);
    if (reply.kind === 'error') call?.reject(new MinutebookError(reply.code, reply.message));
    else if (reply.kind === 'event') call?.onEvent?.(reply.value as never);
    else call?.resolve(reply.value);
  });
  const kill: Child<Api>['kill'] = (reason) => {
    if (state === 'killed' || state === 'exited') return exited;
    [state, killReason] = ['killed', reason];
    keepAlive();
    transport.kill();
    return exited;
  };
  keepAlive();
  return {
    process,
    exited,
    async call(method, input, { signal, onEvent } = {}): Promise<never> {
      if (state === 'exited') throw await exited;
      const id = ++lastId;
      const cancel = (): void => transport.send({ kind: 'cancel', id });
      transport.send({ kind: 'call', id, method, input });
      if (signal?.aborted) cancel();
      signal?.addEventListener('abort', cancel);
      try {
        return (await new Promise((resolve, reject) => {
          calls.set(id, { resolve, reject, onEvent });
          keepAlive();
        })) as never;
      } finally {
        calls.delete(id);
        keepAlive();
        signal?.removeEventListener('abort', cancel);
      }
    },
    isAlive: () => state === 'alive',
    kill,
    async close(milliseconds) {
      beginEnding();
      transport.send({ kind: 'close' });
      const timer = setTimeout(() => kill(), milliseconds);
      await exited;
      clearTimeout(timer);
    },
  };
}
