// Keeps a second update out of a store, and a second writer out of an output: by a file lock on this machine, and on S3 also by a lease.
//
//   updates/lease/<revision>.json
//   updates/leases/<id of the output>/<revision>.json

import os from 'node:os';
import pRetry from 'p-retry';
import * as z from 'zod';
import { catalogueFileOrTemporary } from '#catalogue/location.ts';
import { lockFolder } from '#exports/site/folder/lock.ts';
import { revise } from '#pipeline/store/objects/revisions.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import type { Place } from '#schemas/updates.ts';
import { idOf } from './places.ts';

const lease = z.object({ holder: z.string(), until: z.number() });

interface Lock {
  /** Ends the name of its file. */
  readonly name: string;
  readonly prefix: string;
  /** Milliseconds. The lease outlasts the longest step that cannot renew it. */
  readonly renewal: number;
  readonly lifetime: number;
}

const busy = (): Error =>
  new MinutebookError('conflict', 'Another update of this store is running.', { advice: 'Wait until it has ended.' });

/** Throws `conflict` if another update has the store. */
export const lockUpdates = (store: Store): Promise<AsyncDisposable> =>
  take(store, { name: 'update-lock', prefix: 'updates/lease/', renewal: 60_000, lifetime: 900_000 });

/** Milliseconds. */
const maxWait = 120_000;

/** Waits a while if another run writes this output. Its lease is short, so that a killed server delays no mask for long. */
export function lockOutput(
  store: Store,
  output: Pick<Place, 'kind' | 'place'>,
  signal: AbortSignal,
): Promise<AsyncDisposable | undefined> {
  const id = idOf(output);
  const lock = { name: `output-${id}-lock`, prefix: `updates/leases/${id}/`, renewal: 10_000, lifetime: 45_000 };
  const attempt = (): Promise<AsyncDisposable | undefined> =>
    take(store, lock).catch((error: unknown) => void ignoreReadOnly(error));
  const shouldRetry = ({ error }: { error: Error }): boolean =>
    error instanceof MinutebookError && error.code === 'conflict';
  // With the option `signal`, an abort could drop a lock that has just been taken.
  const onFailedAttempt = (): void => signal.throwIfAborted();
  return pRetry(attempt, {
    shouldRetry,
    onFailedAttempt,
    retries: Number.POSITIVE_INFINITY,
    minTimeout: 100,
    maxTimeout: 2_000,
    maxRetryTime: maxWait,
  }).catch((error: Error) => {
    if (!shouldRetry({ error })) throw error;
    throw new MinutebookError('conflict', `Another run is writing ${output.place}.`, {
      advice: 'Wait until it has ended.',
    });
  });
}

async function take(store: Store, { name, prefix, renewal, lifetime }: Lock): Promise<AsyncDisposable> {
  await using held = new AsyncDisposableStack();
  const file = catalogueFileOrTemporary(store, null).replace(/\.sqlite$/, `.${name}`);
  try {
    held.use(lockFolder(file, store.place));
  } catch (error) {
    throw error instanceof MinutebookError ? busy() : error;
  }
  if (!isS3Address(store.place)) return held.move();
  // Whoever has the file lock may take over the lease of a process that died with it.
  const holder = `${os.hostname()} ${file}`;
  const holdFor = (milliseconds: number): Promise<void> =>
    revise(store, prefix, lease, (current) => {
      if (current && current.holder !== holder && current.until > Date.now()) throw busy();
      return { holder, until: Date.now() + milliseconds };
    });
  await holdFor(lifetime);
  let renewing: Promise<unknown> | undefined;
  const renew = (milliseconds: number): Promise<unknown> => {
    renewing = Promise.resolve(renewing).then(() => holdFor(milliseconds).catch(() => undefined));
    return renewing;
  };
  held.defer(async () => void (await renew(-lifetime)));
  held.use(setInterval(() => renew(lifetime), renewal).unref());
  return held.move();
}
