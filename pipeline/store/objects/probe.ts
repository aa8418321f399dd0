// Tests that a store is there, and can be written safely.

import { randomUUID } from 'node:crypto';
import { access, mkdtemp, open, rm } from 'node:fs/promises';
import path from 'node:path';
import { noConditionalWrites, storeFault } from '#pipeline/system/system-errors.ts';
import { keys } from './keys.ts';
import type { Store } from './store.ts';

/** Rejects with `store_unavailable` or `disk_full` if a folder cannot hold a store. Leaves nothing behind. */
export async function probeStore(folder: string): Promise<void> {
  try {
    const probe = await mkdtemp(path.join(folder, '.probe-'));
    await write(path.join(probe, 'one')).finally(() => rm(probe, { recursive: true }));
  } catch (error) {
    throw storeFault(error, `Writing to ${folder}`);
  }
}

/** False if the store does not answer, or its bucket or folder is gone. */
export async function isReachable(store: Store): Promise<boolean> {
  const missing = keys.original('0'.repeat(64));
  try {
    if (store.filePath(missing) !== null) await access(store.place);
    // On S3, only a GET tells a missing object from a missing bucket or a proxy's own 404.
    await store.get(missing);
    return true;
  } catch {
    return false;
  }
}

const concurrentWriters = 8;

/** Rejects unless a key that several writers race for is written only once. Leaves nothing behind. */
export async function probeConcurrentWrites(store: Store): Promise<void> {
  const key = `staged/probe-${randomUUID()}`;
  const results = await Promise.all(
    Array.from({ length: concurrentWriters }, (_, writer) => store.putIfAbsent(key, Buffer.from(String(writer)))),
  );
  await store.delete(key);
  if (results.filter((result) => result === 'written').length > 1) throw noConditionalWrites(store.place);
}

async function write(file: string): Promise<void> {
  const handle = await open(file, 'wx');
  await handle
    .writeFile('probe')
    .then(() => handle.sync())
    .finally(() => handle.close());
}
