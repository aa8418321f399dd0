// What the intake needs of a queue, and its implementation on Redis.
import type { ModelsOffer } from '../workers/engine-offer.ts';
import type { JobData } from './jobs.ts';
import { openQueues, type Queues } from './queues.ts';
import { openWatch, type Watch, type WatchAddress, type WatchEvent } from './watch.ts';

/** A document whose original is in the store. */
export type QueuedDocument = Pick<JobData, 'id' | 'name' | 'size' | 'batch' | 'priority' | 'ocrEngine'>;

export interface JobQueue extends Pick<Queues, 'placeOf' | 'nameOf' | 'depth' | 'workers' | 'close'> {
  /** Queues a document, unless it is queued or running already. Only a local queue makes the offer. */
  add(document: QueuedDocument, offerModels?: ModelsOffer): void | Promise<void>;
  /** Rejects if the queue's server refuses writes. */
  checkWritable?(): Promise<void>;
  /** Starts the events of a queue that needs another connection for them. */
  watch?(): void;
}

export function openRedisQueue(address: WatchAddress, emit: (event: WatchEvent) => void): JobQueue {
  const queues = openQueues({ ...address, patient: false });
  let watch: Watch | undefined;
  return {
    ...queues,
    add: (document) => queues.add('read', [{ ...document, attemptsBefore: 0, passages: [] }]),
    watch() {
      watch ??= openWatch(address, emit);
    },
    close() {
      watch?.close();
      return queues.close();
    },
  };
}
