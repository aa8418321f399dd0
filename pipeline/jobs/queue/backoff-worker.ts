// A BullMQ worker that waits after Redis refuses to hand out a job. The stock worker asks again at once, in a busy loop.
import { setTimeout as sleep } from 'node:timers/promises';
import { type Job, Worker } from 'bullmq';
import { queueLimits } from './limits.ts';
import { isReplyError } from './redis-errors.ts';

export class BackoffWorker<Data, Result> extends Worker<Data, Result> {
  protected override async moveToActive(token: string, name?: string): Promise<Job<Data, Result>> {
    try {
      return await super.moveToActive(token, name);
    } catch (error) {
      if (isReplyError(error)) await sleep(queueLimits.probeMilliseconds);
      throw error;
    }
  }
}
