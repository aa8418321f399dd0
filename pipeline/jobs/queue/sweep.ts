// Queues the documents of a store that are due for processing and have no job.

import { partsOfKey } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentDescriber, isDue, requestRefresh } from '#pipeline/store/records/backlog.ts';
import { documentState, finishedRecord, listDocuments } from '#pipeline/store/records/repository.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { JobData } from './jobs.ts';
import { queueLimits } from './limits.ts';
import type { Queues } from './queues.ts';

export interface Swept {
  /** Originals in the store. */
  readonly originals: number;
  /** Of these, due for this version (see `isDue`). */
  readonly unfinished: number;
  /** Of these, without a job: queued now. */
  readonly queued: number;
}

/** The queues, as far as a sweep asks them. */
export type Sweepable = Pick<Queues, 'alive' | 'add'>;

/** Lists the store once, holding one chunk of ids at a time. Rejects if the store or the queue is unavailable. */
export async function sweep(store: Store, { version }: Build, queues: Sweepable): Promise<Swept> {
  const describe = documentDescriber(store);
  const counts = { originals: 0, unfinished: 0, queued: 0 };
  const enqueue = async (ids: readonly string[]): Promise<void> => {
    const alive = await queues.alive(ids);
    const jobs: JobData[] = [];
    for (const id of ids.filter((one) => !alive.has(one))) {
      // The job may have finished since the listing.
      const document = await documentState(store, id);
      if (!isDue(document, version)) continue;
      await requestRefresh(store, document, version);
      jobs.push({ ...(await describe(document)), priority: 'bulk', batch: null, attemptsBefore: 0, passages: [] });
    }
    if (jobs.length > 0) await queues.add('read', jobs);
    counts.queued += jobs.length;
  };
  const chunk: string[] = [];
  for await (const document of listDocuments(store)) {
    if (document.id === document.fileId && document.originalSize !== null) counts.originals += 1;
    if (!isDue(document, version)) continue;
    counts.unfinished += 1;
    chunk.push(document.id);
    if (chunk.length >= queueLimits.chunk) await enqueue(chunk.splice(0));
  }
  await enqueue(chunk);
  await removeLeftovers(store, version);
  return counts;
}

/** A worker that lost its lock can stage a result after another has finished the document, and be killed before it cleans up. */
async function removeLeftovers(store: Store, version: string): Promise<void> {
  for await (const { key } of store.list('staged/')) {
    const parts = partsOfKey(key);
    if (parts?.version?.startsWith(version) && (await finishedRecord(store, parts.id, version)))
      await store.delete(key);
  }
}
