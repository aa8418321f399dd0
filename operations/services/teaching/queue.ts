// Serves the review queue without keeping a request waiting while a large archive is indexed.
import { setTimeout } from 'node:timers/promises';
import type { Learner } from '#learning/store/learner.ts';
import type { Progress, ReviewQueue } from '#schemas/learning/teaching.ts';

type Queue = Omit<ReviewQueue, 'job'>;

/** Milliseconds after which a request gets the previous list and the progress instead. */
const maxWait = 2000;
/** Milliseconds for which a finished list waits for the client that is polling. */
const resultLifetime = 3000;

export function queueReader(learner: Learner): (limit: number) => Promise<Queue> {
  const running = new Map<number, Promise<Queue>>();
  let last: Queue = { templates: [], total: 0, indexing: null };
  let indexing: Progress = { done: 0, total: 0 };
  const forget = (limit: number, reading: Promise<Queue>): void => {
    if (running.get(limit) === reading) running.delete(limit);
  };
  const read = async (limit: number): Promise<Queue> => {
    const queue = await learner.queue(limit, (progress) => {
      indexing = progress;
    });
    last = { ...queue, indexing: null };
    return last;
  };
  return async (limit) => {
    const reading = running.getOrInsertComputed(limit, () => read(limit));
    void Promise.allSettled([reading])
      .then(() => setTimeout(resultLifetime, null, { ref: false }))
      .then(() => forget(limit, reading));
    const queue = await Promise.race([reading, setTimeout(maxWait, null, { ref: false })]);
    if (queue !== null) forget(limit, reading);
    return queue ?? { ...last, indexing };
  };
}
