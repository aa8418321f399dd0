// Stores the output of one cluster job for the next, unless the document is already finished.

import type { Context } from '#pipeline/stages/stage.ts';
import { gzipped } from '#pipeline/store/objects/cache.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { finishedRecord } from '#pipeline/store/records/repository.ts';

/**
 * Stages content for the next part. A worker that stood still while others finished its document comes too late: nobody would
 * take what it leaves, so it takes that back itself. The record is looked for afterwards, as whoever writes one removes what
 * is staged only then.
 */
export async function stage(
  key: string,
  content: object,
  { sha256 }: Original,
  { store, build }: Context,
): Promise<void> {
  await store.putIfAbsent(key, gzipped(content));
  if (await finishedRecord(store, sha256, build.version)) await store.delete(key);
}
