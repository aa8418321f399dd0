// Keeps a second update out of a store: by a file lock on this machine, and on S3 also by a lease.
//
//   updates/lease/<revision>.json
import os from 'node:os';
import * as z from 'zod';
import { catalogueFileOrTemporary } from '#catalogue/location.ts';
import { lockFolder } from '#exports/site/folder/lock.ts';
import { revise } from '#pipeline/store/objects/revisions.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

const lease = z.object({ holder: z.string(), until: z.number() });

/** Milliseconds. The lease outlasts the longest step that cannot renew it. */
const [renewal, lifetime] = [60_000, 900_000];

const busy = (): Error =>
  new MinutebookError('conflict', 'Another update of this store is running.', { advice: 'Wait until it has ended.' });

/** Throws `conflict` if another update has the store. */
export async function lockUpdates(store: Store): Promise<AsyncDisposable> {
  await using held = new AsyncDisposableStack();
  const file = catalogueFileOrTemporary(store, null).replace(/\.sqlite$/, '.update-lock');
  try {
    held.use(lockFolder(file, store.place));
  } catch (error) {
    throw error instanceof MinutebookError ? busy() : error;
  }
  if (!isS3Address(store.place)) return held.move();
  // Whoever has the file lock may take over the lease of a process that died with it.
  const holder = `${os.hostname()} ${file}`;
  const holdFor = (milliseconds: number): Promise<void> =>
    revise(store, 'updates/lease/', lease, (current) => {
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
