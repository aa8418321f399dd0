// The intake of `enqueue` and `serve`: stores files, queues them in Redis or on this machine, and reports their status.

import type { OptionsOf } from '#pipeline/stages/edits/kept-options.ts';
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import { addProfiles } from '#pipeline/stages/profiles/repository.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readFailure, readRecord } from '#pipeline/store/records/repository.ts';
import type { RunLog } from '#pipeline/store/records/run-log.ts';
import { type Summary, summarise } from '#pipeline/store/records/summary.ts';
import { isOutdated } from '#pipeline/store/records/versions.ts';
import type { Build } from '#pipeline/system/config/build.ts';
import type { Configuration } from '#pipeline/system/config/configuration.ts';
import { buildWith } from '#pipeline/system/config/current-build.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import type { ModelChoice } from '#schemas/assist/model-choice.ts';
import type { Failure } from '#schemas/failure.ts';
import { type JobQueue, openRedisQueue } from '../queue/job-queue.ts';
import { type Priority, type QueueName, queuePlaceOf } from '../queue/jobs.ts';
import { type LocalWorkers, openLocalQueue } from '../queue/local-queue.ts';
import { demandFitRedis } from '../queue/redis.ts';
import type { WatchEvent } from '../queue/watch.ts';
import type { ModelsOffer } from '../workers/engine-offer.ts';
import type { Rebuilder } from '../workers/rebuild.ts';
import { openBatchLogs } from './batch-logs.ts';
import type { InputFile } from './files/input-files.ts';
import { keepOtherName } from './other-names.ts';
import { type IntakeContext, type RegisterOptions, register, withOpenFile } from './register.ts';

/** The result of a submission. The same bytes always get the same id. */
export interface Receipt {
  /** SHA-256 of the bytes. */
  readonly id: string;
  readonly name: string;
  /** `queued`: it will be read. `known`: it has a record already. `failed`: it was tried before, and failed. */
  readonly status: 'queued' | 'known' | 'failed';
  /** True if the store had these bytes before, and they come with no new transcription. */
  readonly duplicate: boolean;
  /** The batch whose log holds its name. */
  readonly batch: string;
}

interface AcceptOptions
  extends Pick<
    RegisterOptions,
    'aid' | 'answer' | 'onStricterAnswer' | 'deferOpenAnswer' | 'inOrder' | 'onReplacement' | 'onReturn'
  > {
  readonly priority: Priority;
  /** Called before a scan is read on this machine, if the OCR models are missing. */
  readonly offerModels?: ModelsOffer | undefined;
  /** From `openBatch`. Defaults to the intake's own run. */
  readonly batch?: string;
}

type DocumentStatus = { readonly id: string } & (
  | {
      readonly status: 'read' | 'partly-read';
      readonly name: string;
      readonly summary: Summary;
      readonly outdated: boolean;
    }
  | { readonly status: 'failed'; readonly name: string; readonly failure: Failure }
  | { readonly status: 'queued' | 'working'; readonly queue: QueueName }
  /** It has an original and no job. The next sweep queues it. */
  | { readonly status: 'unqueued' }
);

/** A group of jobs for the language model, to which the intake adds each file that it accepts. */
export interface ModelJobs {
  readonly id: string;
  readonly choice: ModelChoice;
  add(fileId: string): Promise<void>;
}

export interface Intake {
  readonly build: Build;
  readonly queue: Pick<JobQueue, 'depth' | 'workers' | 'checkWritable'>;
  /**
   * Rejects with `not_pdf`, `limit` or `bad_args` for a bad file, and with `store_unavailable`, `disk_full` or
   * `queue_unavailable` for a transient error. After `queue_unavailable`, the next sweep finds the document.
   */
  accept(file: InputFile, options: AcceptOptions): Promise<Receipt>;
  /** While it is set, each accepted file also gets a job for the language model. */
  modelJobs?: ModelJobs | undefined;
  /** Returns the id of a new batch. It is one delivery with the batch that it `continues`. */
  openBatch(continues?: string): Promise<string>;
  closeBatch(batch: string): Promise<void>;
  /** Null for an unknown document. */
  status(id: string): Promise<DocumentStatus | null>;
  /** Reports what all workers finish from now on. Returns the function that unsubscribes. */
  subscribe(listener: (event: WatchEvent) => void): () => void;
  close(): Promise<void>;
}

export interface IntakeOptions extends Pick<IntakeContext, 'answerOf'> {
  readonly store: Store;
  /** The address of Redis, or the workers to start on this machine. */
  readonly queue: URL | LocalWorkers;
  readonly configuration: Configuration;
  /** For the files that have a record with other options, which the queue's workers cannot read. */
  readonly kept?: { readonly optionsOf: OptionsOf; readonly rebuilder: Pick<Rebuilder, 'rebuild'> };
  /** These profiles are added to the store. */
  readonly offer?: ProfileOffer | undefined;
  /** False keeps files away from LibreOffice. */
  readonly mayConvert?: boolean;
  /** Name of the command, for the run log. */
  readonly command: string;
}

/** Rejects if the store is unavailable, and with `queue_unavailable` if Redis does not answer or may evict jobs. */
export async function openIntake(options: IntakeOptions): Promise<Intake> {
  const { store, configuration, offer, command, mayConvert, kept, answerOf } = options;
  const optionsOf: OptionsOf | undefined =
    kept && (async (file) => (file.record ? kept.optionsOf(file) : configuration));
  if (options.queue instanceof URL) await demandFitRedis(options.queue);
  if (offer) await addProfiles(store, offer.profiles);
  const build = buildWith(configuration);
  const maxBytes = configuration.limits.fileBytes ?? readLimits.fileBytes;
  const logs = openBatchLogs(store, build, command);
  const listeners = new Set<(event: WatchEvent) => void>();
  const emit = (event: WatchEvent): void => {
    for (const listener of listeners) listener(event);
  };
  const queue =
    options.queue instanceof URL
      ? openRedisQueue({ redis: options.queue, place: await queuePlaceOf(store), version: build.version }, emit)
      : await openLocalQueue({ ...options.queue, store, build, configuration, log: logs.of(undefined), emit });
  const intake: Intake = {
    build,
    queue,
    accept: async (file, own) =>
      accept(
        file,
        {
          store,
          build,
          configuration,
          maxBytes,
          offer,
          mayConvert,
          kept,
          optionsOf,
          answerOf,
          log: logs.of(own.batch),
          modelJobs: intake.modelJobs,
        },
        queue,
        own,
      ),
    openBatch: logs.open,
    closeBatch: logs.end,
    status: (id) => statusOf(id, store, build, queue),
    subscribe(listener) {
      queue.watch?.();
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    async close() {
      await queue.close();
      await logs.close().catch(ignoreReadOnly);
    },
  };
  return intake;
}

async function accept(
  file: InputFile,
  context: IntakeContext &
    Pick<Intake, 'modelJobs'> &
    Pick<IntakeOptions, 'configuration'> & { readonly kept: IntakeOptions['kept'] } & { readonly log: RunLog },
  queue: JobQueue,
  { priority, offerModels, ...options }: AcceptOptions,
): Promise<Receipt> {
  const result = await withOpenFile(file, context, async (opened): Promise<Receipt> => {
    const { requested, wasStored, isNew, configuration } = await register(file, opened, context, {
      ...options,
      durable: true,
    });
    const { sha256: id, name, size } = opened.original;
    const receipt = { id, name, duplicate: wasStored, batch: context.log.runId };
    await context.modelJobs?.add(id);
    if (requested && (requested.status !== 'needed' || configuration)) {
      if (requested.status === 'needed') await context.kept?.rebuilder.rebuild(id, configuration);
      await keepOtherName(context.store, opened.original, false);
      return { ...receipt, status: requested.status === 'failed' ? 'failed' : 'known' };
    }
    await queue.add(
      {
        id,
        name,
        size,
        batch: receipt.batch,
        priority,
        ...(context.configuration.ocrEngine === 'tesseract.js' && { ocrEngine: 'tesseract.js' }),
      },
      offerModels,
    );
    const queued = await queue.nameOf(id);
    const isCopy = wasStored || (queued ?? name) !== name;
    if (isCopy || !isNew) await keepOtherName(context.store, opened.original, isCopy, queued);
    return { ...receipt, status: 'queued' };
  });
  if ('error' in result) throw result.error;
  await result.release();
  return result.value;
}

async function statusOf(id: string, store: Store, { version }: Build, queue: JobQueue): Promise<DocumentStatus | null> {
  const document = await documentState(store, id);
  const loaded = await readRecord(store, document.record);
  if (document.record !== null && loaded !== null) {
    const summary = summarise(loaded.record);
    const outdated = isOutdated(document.record.version, version);
    return { id, status: summary.status, name: loaded.record.file.name, summary, outdated };
  }
  // A failure does not count while this version attempts the document again.
  const failure = document.pending === version ? null : await readFailure(store, document.failure);
  if (failure !== null) return { id, status: 'failed', name: failure.file.name, failure };
  const place = await queue.placeOf(id);
  if (place !== null) return { id, status: place.active ? 'working' : 'queued', queue: place.queue };
  return (await store.stat(keys.original(id))) === null ? null : { id, status: 'unqueued' };
}
