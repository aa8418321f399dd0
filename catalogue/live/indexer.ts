// The server's side of an indexer process. SQLite is synchronous, so updates in the server would stall its requests.
import { fork } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { programPath } from '../../pipeline/config/installation.ts';
import { MinutebookError } from '../../pipeline/errors.ts';
import type { IndexerCommand, IndexerEvent, IndexerSettings } from './messages.ts';

export interface Indexer {
  /** Of the running update, in documents; null if there is none or it is small. */
  progress: { readonly done: number; readonly total: number } | null;
  /** Why and when the process ended. */
  failure: { readonly error: MinutebookError; readonly time: number } | null;
  /** `isAwaited` makes `caughtUp` wait for this update. Every update also applies the edits of bodies and people. */
  update(id: string | null, isAwaited: boolean): void;
  poll(): void;
  /** True once the initial update and the awaited ones are committed; false after a timeout or a failure. */
  caughtUp(milliseconds: number): Promise<boolean>;
  close(): Promise<void>;
}

export function startIndexer(settings: IndexerSettings): Indexer {
  const child = fork(programPath('indexer'), [JSON.stringify(settings)], {
    execArgv: [],
    windowsHide: true,
    stdio: ['ignore', 'ignore', 'ignore', 'ipc'],
  });
  const events = new EventEmitter().setMaxListeners(0);
  const closed = new Promise((resolve) => child.once('close', resolve));
  let requested = 0;
  let committed = -1;
  const send = (command: IndexerCommand): void => void (child.connected && child.send(command));
  const fail = (error: MinutebookError): void => {
    indexer.failure ??= { error, time: performance.now() };
    child.kill();
    events.emit('change');
  };
  for (const end of ['error', 'close'])
    child.on(end, () =>
      fail(new MinutebookError('store_unavailable', 'The process that updates the catalogue ended.')),
    );
  child.on('message', (event: IndexerEvent) => {
    indexer.progress = event.kind === 'progress' ? { done: event.done, total: event.total } : null;
    if (event.kind === 'failed') fail(new MinutebookError(event.code, event.message));
    if (event.kind === 'updated') committed = event.sequence;
    events.emit('change');
  });
  const indexer: Indexer = {
    progress: null,
    failure: null,
    update(id, isAwaited) {
      if (isAwaited) requested += 1;
      send({ kind: 'update', ids: id === null ? [] : [id], sequence: requested });
    },
    poll: () => send({ kind: 'poll' }),
    async caughtUp(milliseconds) {
      const wanted = requested;
      const signal = AbortSignal.timeout(milliseconds);
      while (committed < wanted && indexer.failure === null && !signal.aborted)
        await once(events, 'change', { signal }).catch(() => undefined);
      return committed >= wanted && indexer.failure === null;
    },
    async close() {
      child.kill();
      await closed;
    },
  };
  return indexer;
}
