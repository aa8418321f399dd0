// Consumes jobs from the queues and runs them in the local worker pool.
import { DelayedError, type Job, UnrecoverableError, WaitingError, type Worker } from 'bullmq';
import type { Redis } from 'ioredis';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { type AutoEngine, availableEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { type Fault, isTransient } from '#pipeline/system/faults.ts';
import { doneEvent } from '../workers/batch.ts';
import { settleFault } from '../workers/document.ts';
import type { WorkerPool } from '../workers/pool.ts';
import { blankResult, type Result, stoppedBy, type Task } from '../workers/result.ts';
import { BackoffWorker } from './backoff-worker.ts';
import {
  backoffAfter,
  documentErrorIn,
  type JobData,
  type JobResult,
  jobData,
  lastQueueOf,
  prefixOf,
  type QueueName,
  stalledReason,
  taskOf,
} from './jobs.ts';
import { queueLimits } from './limits.ts';
import { type OutageWatch, watchForOutage } from './outage.ts';
import type { Queues } from './queues.ts';
import { connectRedis } from './redis.ts';
import { describeRedisError, isReplyError } from './redis-errors.ts';

export interface ConsumerOptions {
  readonly redis: URL;
  readonly store: Store;
  /** From `queuePlaceOf`. */
  readonly place: string;
  readonly build: Build;
  readonly configuration: Configuration;
  /** The queues that are served here. */
  readonly stages: readonly QueueName[];
  readonly pool: WorkerPool;
  readonly queues: Queues;
  readonly log: RunLog;
  /** Receives events for logging. */
  readonly onEvent: (event: ConsumerEvent) => void;
}

export type ConsumerEvent =
  | { readonly kind: 'done'; readonly queue: QueueName; readonly data: JobData; readonly result: Result }
  | { readonly kind: 'failed'; readonly data: JobData; readonly fault: Fault }
  | { readonly kind: 'trouble'; readonly message: string }
  | { readonly kind: 'store'; readonly state: 'away' | 'back' };

export interface Consumer {
  /** Stops taking jobs, gives active ones `grace` milliseconds, and requeues the rest. */
  close(grace: number): Promise<void>;
}

interface ConsumerContext extends ConsumerOptions {
  readonly outage: OutageWatch;
  /** Aborted when active jobs must be requeued. */
  readonly closing: AbortSignal;
}

/** Starts to serve the queues. */
export function openConsumer(options: ConsumerOptions): Consumer {
  const closing = new AbortController();
  const workers: Worker<JobData, JobResult>[] = [];
  const work = {
    pause: async () => void (await Promise.all(workers.map((worker) => worker.pause(true)))),
    resume: async () => void (await Promise.all(workers.map((worker) => worker.resume()))),
  };
  const outage = watchForOutage(options.store, work, (state) => options.onEvent({ kind: 'store', state }));
  const context: ConsumerContext = { ...options, outage, closing: closing.signal };
  // The workers share this connection. Each opens a second one for blocking calls.
  const connection = connectRedis(options.redis, { patient: true });
  workers.push(...options.stages.map((queue) => openWorker(queue, connection, context)));
  return {
    async close(grace) {
      outage.close();
      const timer = setTimeout(() => closing.abort(), grace);
      await Promise.all(workers.map((worker) => worker.close()));
      clearTimeout(timer);
      connection.disconnect();
    },
  };
}

function openWorker(queue: QueueName, connection: Redis, context: ConsumerContext): Worker<JobData, JobResult> {
  const { place, build, pool } = context;
  const worker = new BackoffWorker<JobData, JobResult>(
    queue,
    (job, token, signal) => processJob(queue, job, token, signal, context),
    {
      connection,
      prefix: prefixOf(place, build.version),
      concurrency: pool.size,
      lockDuration: queueLimits.lockMilliseconds,
      stalledInterval: queueLimits.stalledMilliseconds,
      maxStalledCount: queueLimits.stalls,
      settings: { backoffStrategy: backoffAfter },
    },
  );
  // The heartbeat reports connection errors, and jobs report their own.
  worker.on('error', (error) => {
    if (isReplyError(error))
      context.onEvent({ kind: 'trouble', message: `Writing to the queue failed: ${describeRedisError(error)}.` });
  });
  worker.on('lockRenewalFailed', (ids) => {
    for (const id of ids) worker.cancelJob(id);
  });
  worker.on('failed', (job) => void failStalled(job, context));
  return worker;
}

/** Stores a failure for a job that has stalled too often. A failed child has reported its own error. */
async function failStalled(job: Job<JobData, JobResult> | undefined, context: ConsumerContext): Promise<void> {
  const { data } = jobData.safeParse(job?.data);
  if (job?.deferredFailure !== stalledReason || data === undefined) return;
  const message = `${queueLimits.stalls + 1} workers in a row died while processing this document.`;
  const fault: Fault = { code: 'internal', message, stage: job.queueName };
  const { status } = await settleFault(taskOf('read', data), fault, context);
  if (status === 'failed') reportFailure(data, { ...blankResult, status, fault }, context);
}

async function processJob(
  queue: QueueName,
  job: Job<JobData, JobResult>,
  token: string | undefined,
  lost: AbortSignal | undefined,
  context: ConsumerContext,
): Promise<JobResult> {
  const data = jobData.parse(job.data);
  const mayFinish = context.stages.includes('extract') && context.stages.includes('emit');
  const task = { ...taskOf(queue, data, mayFinish), ocrEngine: await engineFor(queue, job, token, context) };
  const signals = [context.closing, ...(lost === undefined ? [] : [lost])];
  const result = await settleCrash(task, await context.pool.run(task, AbortSignal.any(signals)), job, context);
  if (result.status === 'stopped') return requeue(job, token, result, context);
  if (result.status === 'failed') {
    reportFailure(data, result, context);
    throw new UnrecoverableError(result.fault?.code ?? 'internal');
  }
  await advance(queue, data, result, context);
  context.onEvent({ kind: 'done', data, queue: lastQueueOf(queue, result.summary !== null), result });
  const { id, batch } = data;
  const pages = result.summary?.pages ?? null;
  return { id, batch, status: result.status, pages, passages: [...result.passages] };
}

/**
 * A worker that joins an import without the models that it began with leaves the scans to those that have them.
 * If there are none, the OCR stage falls back to Tesseract for the pages that are not stored yet.
 */
async function engineFor(
  queue: QueueName,
  job: Job<JobData, JobResult>,
  token: string | undefined,
  { queues, configuration, onEvent }: ConsumerContext,
): Promise<AutoEngine | undefined> {
  if (queue !== 'ocr') return queue === 'read' ? job.data.ocrEngine : queues.engines.of(job.data);
  const own = availableEngine(configuration);
  const engine = await queues.engines.decide(job.data, own);
  if (engine !== 'paddle' || own === 'paddle') return engine;
  const waits = await queues.engines.expectsModels();
  const state = waits
    ? 'The scans of an import wait for a worker with the OCR models.'
    : 'No worker has the OCR models that an import began with, so its other scans are read with Tesseract.';
  onEvent({ kind: 'trouble', message: `${state} Run \`minutebook download-ocr-models\` here.` });
  if (!waits) return engine;
  await job.moveToDelayed(Date.now() + queueLimits.heartbeatMilliseconds, token);
  throw new DelayedError();
}

/** If the worker process died, the job is retried once before a failure is stored. */
async function settleCrash(
  task: Task,
  result: Result,
  job: Job<JobData, JobResult>,
  context: ConsumerContext,
): Promise<Result> {
  if (result.status !== 'failed' || result.failure !== null || result.fault === null) return result;
  if (documentErrorIn(job.failedReason) === null) return stoppedBy(result.fault);
  return { ...result, ...(await settleFault(task, result.fault, context)) };
}

/** Requeues the job without storing a failure, with backoff after a transient error. */
async function requeue(
  job: Job<JobData, JobResult>,
  token: string | undefined,
  result: Result,
  context: ConsumerContext,
): Promise<never> {
  const { fault } = result;
  if (fault === null && context.closing.aborted) {
    await job.moveToWait(token);
    throw new WaitingError();
  }
  if (fault !== null && isTransient(fault.code)) context.outage.begin();
  if (fault !== null && job.attemptsMade + 1 >= queueLimits.attempts) {
    logDone(job.data, result, context);
    const message = `${job.data.name} is left for the next sweep: ${fault.code} ${fault.message}`;
    context.onEvent({ kind: 'trouble', message });
  }
  throw new Error(fault?.code ?? 'given up');
}

/** Queues the next stage of a document, or logs that it is finished. */
async function advance(queue: QueueName, data: JobData, result: Result, context: ConsumerContext): Promise<void> {
  const next: JobData = { ...data, passages: [...data.passages, ...result.passages] };
  if (result.summary !== null) logDone(next, { ...result, passages: next.passages }, context);
  else if (queue === 'read') await context.queues.addWithPages(next, rangesOf(result.ocrPages ?? []));
  else if (queue === 'extract') await context.queues.add('emit', [next]);
}

function rangesOf(pages: readonly number[]): number[][] {
  const { pagesPerJob } = queueLimits;
  const starts = Array.from({ length: Math.ceil(pages.length / pagesPerJob) }, (_, index) => index * pagesPerJob);
  return starts.map((start) => pages.slice(start, start + pagesPerJob));
}

function reportFailure(data: JobData, result: Result, context: ConsumerContext): void {
  logDone(data, { ...result, passages: [...data.passages, ...result.passages] }, context);
  if (result.fault !== null) context.onEvent({ kind: 'failed', data, fault: result.fault });
}

function logDone({ id, name }: JobData, result: Result, { log, build }: ConsumerContext): void {
  log.write(doneEvent({ sha256: id, name }, build.version, result));
}
