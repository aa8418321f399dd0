// The cluster's queue of documents for the model, with one request rate for all workers.
import { DelayedError, type Job, Queue } from 'bullmq';
import * as z from 'zod';
import { openRebuilder } from '../inputs/rebuild.ts';
import { BackoffWorker } from '../queue/backoff-worker.ts';
import { jobData, optionsOf, prefixOf, priorities } from '../queue/jobs.ts';
import { connectRedis, demandFitRedis, queueAnswer } from '../queue/redis.ts';
import { openStore } from '../store/address.ts';
import type { Store } from '../store/store.ts';
import { type Assisted, assistDocument, type Send } from './assist.ts';
import { openClient } from './client.ts';
import { isEndpointFailure } from './reply.ts';
import { failedDocument } from './run.ts';
import type { ModelSettings } from './settings.ts';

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
  const connection = connectRedis(redis, { patient: false });
  const queue = new Queue(queueName, { connection, prefix: prefixFor(store) }).on('error', () => undefined);
  try {
    for (let from = 0; from < ids.length; from += jobsPerCommand) {
      const jobs = ids
        .slice(from, from + jobsPerCommand)
        .map((id) => ({ name: queueName, data: { id }, opts: optionsOf(`m-${id}`, 'bulk') }));
      await queueAnswer(connection, 'Adding to the queue', () => queue.addBulk(jobs));
    }
  } finally {
    await queue.close();
    connection.disconnect();
  }
}

export interface ModelWorkerOptions {
  readonly redis: URL;
  /** Of the store. */
  readonly address: string;
  readonly model: ModelSettings;
  readonly jobs: number;
  readonly requestsPerMinute: number;
  onDocument(result: Assisted): void;
  onError(message: string): void;
}

/** Closing it cancels the open requests and requeues their documents. */
export async function openModelWorker(options: ModelWorkerOptions): Promise<{ close(): Promise<void> }> {
  const { address, model } = options;
  const store = await openStore(address, { create: false });
  const client = await openClient(model.endpoint);
  const rebuilder = openRebuilder({ store, address });
  const closing = new AbortController();
  const shared = { connection: connectRedis(options.redis, { patient: true }), prefix: prefixFor(store) };
  const queue = new Queue(queueName, shared).on('error', () => undefined);

  // The limiter counts jobs, so a job sends one request and is requeued for the next.
  const sendOne = (): Send => {
    let sent = 0;
    return async (request) => (sent++ > 0 ? null : client(request, closing.signal));
  };
  const run = async (job: Job, token?: string): Promise<void> => {
    const { id } = modelJob.parse(job.data);
    const result = await assistDocument(id, { store, rebuilder, settings: model.request, send: sendOne() }).catch(
      (error) => (closing.signal.aborted ? null : failedDocument(id, error)),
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
      const closed = worker.close();
      closing.abort();
      await closed;
      await Promise.all([queue.close(), rebuilder.close()]);
      shared.connection.disconnect();
    },
  };
}
