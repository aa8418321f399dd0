// Rejects uploads while the queue is too long or too many are in progress.
import type { Intake } from '#pipeline/jobs/intake/intake.ts';
import { queueNames } from '#pipeline/jobs/queue/jobs.ts';
import { HttpError } from './http-errors.ts';
import type { ServerLimits } from './limits.ts';

export interface UploadSlots {
  /** Rejects with `full`, or with `queue_unavailable`. Disposing of the result frees the slot. */
  acquire(): Promise<Disposable>;
}

export function openUploadSlots({ queue }: Intake, limits: ServerLimits): UploadSlots {
  let uploads = 0;
  let counted = { at: Number.NEGATIVE_INFINITY, waiting: 0 };
  const waiting = async (): Promise<number> => {
    const now = performance.now();
    if (now - counted.at > limits.depthSeconds * 1000) counted = { at: now, waiting: await documentsWaiting(queue) };
    return counted.waiting;
  };
  return {
    async acquire() {
      if ((await waiting()) >= limits.waitingDocuments)
        throw new HttpError('full', 'Too many documents are waiting.', limits.retryAfterSeconds);
      if (uploads >= limits.uploadsAtOnce) throw new HttpError('full', 'Too many uploads are in progress.', 1);
      uploads += 1;
      return {
        [Symbol.dispose]() {
          uploads -= 1;
        },
      };
    },
  };
}

/** OCR jobs are page ranges of documents that wait in another queue. */
async function documentsWaiting(queue: Intake['queue']): Promise<number> {
  const depth = await queue.depth();
  return queueNames
    .filter((name) => name !== 'ocr')
    .reduce((sum, name) => sum + depth[name].waiting + depth[name].delayed, 0);
}
