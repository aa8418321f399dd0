// The cluster's queue of documents for the model, with one request rate for all workers.

import { DelayedError, type Job, Queue } from 'bullmq';
import type { Redis } from 'ioredis';
import * as z from 'zod';
import { BackoffWorker } from '../queue/backoff-worker.ts';
import { jobData, optionsOf, prefixOf, priorities } from '../queue/jobs.ts';
import { connectRedis, demandFitRedis, queueAnswer } from '../queue/redis.ts';
import type { Store } from '../store/store.ts';
import { type Assistance, type Assisted, assistDocument, type Send } from './assist.ts';
import type { ModelClient } from './client.ts';
import { isEndpointFailure } from './reply.ts';
import { failedDocument } from './run.ts';

const queueName = 'model';
/** A job names only its document: what may be sent is decided by the worker that knows the endpoint. */
const modelJob = z.object({ id: jobData.shape.id });
const prefixFor = ({ place }: Store): string => prefixOf(place, 'assist-1');

const jobsPerCommand = 500;
/** Milliseconds for which all workers pause after the endpoint failed. */
const pauseAfterFailure = 30_000;

/** A document that is already queued is not added again. */
export async function enqueueForModel(redis: URL, store: Store, ids: readonly string[]): Promise<void> {
  await demandFitRedis(redis);
  await withQueue(redis, store, async (queue, connection) => {
    for (let from = 0; from < ids.length; from += jobsPerCommand) {
      const jobs = ids
        .slice(from, from + jobsPerCommand)
        .map((id) => ({ name: queueName, data: { id }, opts: optionsOf(`m-${id}`, 'bulk') }));
      await queueAnswer(connection, 'Adding to the queue', () => queue.addBulk(jobs));
    }
  });
}

export function countQueued(redis: URL, store: Store): Promise<number> {
  return withQueue(redis, store, (queue, connection) =>
    queueAnswer(connection, 'Counting jobs', () =>
      queue.getJobCountByTypes('waiting', 'prioritized', 'active', 'delayed'),
    ),
  );
}

async function withQueue<Result>(
  redis: URL,
  store: Store,
  use: (queue: Queue, connection: Redis) => Promise<Result>,
): Promise<Result> {
  const connection = connectRedis(redis, { patient: false });
  using _connection = { [Symbol.dispose]: () => connection.disconnect() };
  await queueAnswer(connection, `Connecting to ${redis.host}`, () => connection.ping());
  const queue = new Queue(queueName, { connection, prefix: prefixFor(store) }).on('error', () => undefined);
  return await use(queue, connection).finally(() => queue.close());
}

export interface ModelWorkerOptions extends Omit<Assistance, 'send'> {
  readonly redis: URL;
  readonly client: ModelClient;
  /** Cancels the open requests and requeues their documents. */
  readonly signal: AbortSignal;
  readonly jobs: number;
  readonly requestsPerMinute: number;
  onDocument(result: Assisted): void;
  onError(message: string): void;
}

export function openModelWorker(options: ModelWorkerOptions): { close(): Promise<void> } {
  const { store, client, signal } = options;
  const shared = { connection: connectRedis(options.redis, { patient: true }), prefix: prefixFor(store) };
  const queue = new Queue(queueName, shared).on('error', () => undefined);

  // The limiter counts jobs, so a job sends one request and is requeued for the next.
  const sendOne = (): Send => {
    let sent = 0;
    return async (request) => (sent++ > 0 ? null : client(request, signal));
  };
  const run = async (job: Job, token?: string): Promise<void> => {
    const { id } = modelJob.parse(job.data);
    const result = await assistDocument(id, { ...options, send: sendOne() }).catch((error) =>
      signal.aborted ? null : failedDocument(id, error),
    );
    if (result === null || result.status === 'waiting') {
      await job.changePriority({ priority: priorities.interactive });
      await job.moveToDelayed(Date.now(), token);
      throw new DelayedError();
    }
    options.onDocument(result);
    if (!isEndpointFailure(result.failure)) return;
    await queue.rateLimit(pauseAfterFailure);
    throw new Error(`The model queue pauses for ${pauseAfterFailure / 1000} seconds.`);
  };
  const limiter = { max: 1, duration: Math.ceil(60_000 / options.requestsPerMinute) };
  const worker = new BackoffWorker(queueName, run, { ...shared, concurrency: options.jobs, limiter })
    .on('error', ({ message }) => options.onError(message))
    .on('failed', (_job, { message }) => options.onError(message));
  return {
    async close() {
      await worker.close();
      await queue.close();
      shared.connection.disconnect();
    },
  };
}
