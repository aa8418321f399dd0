// The server's side of an indexer process. SQLite is synchronous, so updates in the server would stall its requests.
import { setTimeout } from 'node:timers/promises';
import { compilerFlags, testedFlags } from '#pipeline/system/config/compiler-flags.ts';
import { programPath } from '#pipeline/system/config/installation.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Child, forkChild } from '#pipeline/system/processes/parent.ts';
import type { UpdateOptions } from '../update.ts';
import type { IndexerMethods, IndexerProgress, IndexerSettings } from './child.ts';

export interface Indexer {
  progress: IndexerProgress;
  /** Why and when the process ended. */
  failure: { readonly error: Error; readonly time: number } | null;
  /** `isAwaited` makes `caughtUp` wait for this update. Every update also applies the edits of bodies and people. */
  update(ids: readonly string[] | null, isAwaited: boolean): void;
  poll(): void;
  /** Prepares for an edit of this document. Only the first call has an effect. */
  warmUp(id: string): void;
  /** True until the initial update and those that were asked for are committed, or have failed. */
  isUpdating(): boolean;
  /** True once the initial update and the awaited ones are committed; false after a timeout or a failure. */
  caughtUp(milliseconds: number): Promise<boolean>;
  close(): Promise<unknown>;
}

function forkIndexer(): Child<IndexerMethods> {
  return forkChild<IndexerMethods>(programPath('indexer'), {
    stderr: 'ignore',
    // With V8's small initial heap, the first update would set off several full garbage collections.
    execArgv: [...compilerFlags, ...testedFlags(['--initial-old-space-size=256'])],
    exitError: () => new MinutebookError('store_unavailable', 'The process that updates the catalogue ended.'),
  });
}

/** An indexer that updates a catalogue only when it is asked to. */
interface Refresher {
  progress: IndexerProgress;
  refresh(options: Pick<UpdateOptions, 'file' | 'public' | 'only'>): Promise<void>;
  close(): Promise<unknown>;
}

export function openRefresher(address: string): Refresher {
  let child: Child<IndexerMethods> | undefined;
  let isClosed = false;
  const onEvent = (progress: IndexerProgress): void => {
    refresher.progress = progress;
  };
  const refresher: Refresher = {
    progress: null,
    async refresh(options) {
      if (isClosed) throw new MinutebookError('store_unavailable', 'The program is shutting down.');
      if (!child?.isAlive()) child = forkIndexer();
      await child.call('refresh', { address, ...options }, { onEvent }).finally(() => onEvent(null));
    },
    async close() {
      isClosed = true;
      await child?.kill();
    },
  };
  return refresher;
}

export function startIndexer(settings: IndexerSettings): Indexer {
  const child = forkIndexer();
  const fail = (error: Error): void => {
    indexer.failure ??= { error, time: performance.now() };
    indexer.progress = null;
    void child.kill();
  };
  const onEvent = (progress: IndexerProgress): void => {
    indexer.progress = progress;
  };
  void child.exited.then(fail);
  let unfinished = 0;
  let isWarm = false;
  const tracked = async (call: Promise<void>): Promise<void> => {
    unfinished += 1;
    await call.catch(fail);
    unfinished -= 1;
  };
  // Updates are committed in order, so the latest stands for all.
  let awaited = tracked(child.call('start', settings, { onEvent }));
  const indexer: Indexer = {
    progress: null,
    failure: null,
    update(ids, isAwaited) {
      const committed = tracked(child.call('update', ids, { onEvent }));
      if (isAwaited) awaited = committed;
    },
    poll: () => void child.call('poll', null, { onEvent }).catch(fail),
    warmUp(id) {
      if (!isWarm) child.call('warmUp', id).catch(fail);
      isWarm = true;
    },
    isUpdating: () => unfinished > 0,
    caughtUp: (milliseconds) =>
      Promise.race([awaited.then(() => indexer.failure === null), setTimeout(milliseconds, false, { ref: false })]),
    close: () => child.kill(),
  };
  return indexer;
}
