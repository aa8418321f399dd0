// Accepts a file or upload: stores the PDF, logs its name, and queues it unless it already has a result.

import type { Failure } from '../../schemas/failure.ts';
import type { Build } from '../config/build.ts';
import { MinutebookError } from '../errors.ts';
import { offerToDocument } from '../profiles/assignment.ts';
import type { ProfileOffer } from '../profiles/offer.ts';
import { documentState, readFailure, readRecord } from '../records/repository.ts';
import { requestImport } from '../records/requests.ts';
import { type Summary, summarise } from '../records/summary.ts';
import { isOutdated } from '../records/versions.ts';
import { faultOf } from '../run/result.ts';
import type { RunLog } from '../run/run-log.ts';
import { type OpenSource, openSource } from '../sources/open.ts';
import type { Source } from '../sources/source.ts';
import { storePath } from '../sources/stored-path.ts';
import { keepOriginal } from '../stages/intake.ts';
import type { Store } from '../store/store.ts';
import { pathsOf, supplyTranscription } from '../transcriptions/repository.ts';
import type { BatchLogs } from './batch-logs.ts';
import type { Priority } from './jobs.ts';
import { labelOf, takeUpload } from './upload.ts';

/** The answer to a submission. The same bytes always get the same id. */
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

export interface AcceptOptions {
  readonly priority: Priority;
  /** From `openBatch`. Defaults to the intake's own run. */
  readonly batch?: string;
  /** For an upload: its path within its folder. */
  readonly relative?: string;
  /** Stores the file's metadata. It runs first, so that no record is made without a supplied restriction. */
  supply?(store: Store, id: string): Promise<unknown>;
}

export interface Admitter {
  /**
   * Accepts an upload. Rejects with `not_pdf`, `limit` or `bad_args` (truncated) for a bad upload, and with
   * `store_unavailable`, `disk_full` or `queue_unavailable` for a transient error.
   */
  accept(body: AsyncIterable<Uint8Array>, name: string, options: AcceptOptions): Promise<Receipt>;
  /** Accepts a local file. Rejects like `accept`, and with `bad_args` if the file cannot be read. */
  acceptFile(path: string, name: string, options: AcceptOptions): Promise<Receipt>;
  /** The same for a scan or an entry of a ZIP file. */
  acceptSource(source: Source, options: AcceptOptions): Promise<Receipt>;
}

/** The status of a document that has a result. */
export type FinalStatus =
  | {
      readonly id: string;
      readonly status: 'read' | 'partly-read';
      readonly name: string;
      readonly summary: Summary;
      readonly outdated: boolean;
    }
  | { readonly id: string; readonly status: 'failed'; readonly name: string; readonly failure: Failure };

/** A document whose bytes and name are safe in the store, and that has no result yet. */
export interface NewDocument {
  readonly id: string;
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  readonly batch: string;
  readonly priority: Priority;
}

export interface AdmitterOptions {
  readonly store: Store;
  readonly build: Build;
  readonly logs: BatchLogs;
  /** Size limit for one document. */
  readonly maxBytes: number;
  /** Profiles that the user named for these documents. They must be in the store. */
  readonly offer?: ProfileOffer | undefined;
  /** Schedules the document for processing. */
  enqueue(document: NewDocument): void | Promise<void>;
}

export function openAdmitter(intake: AdmitterOptions): Admitter {
  const acceptWith = async (
    path: string,
    options: AcceptOptions,
    open: () => Promise<OpenSource>,
  ): Promise<Receipt> => {
    const log = await intake.logs.of(options.batch);
    const opened = await logRejection(path, log, open);
    return admit(intake, opened, path, options, log).finally(opened.release);
  };
  const acceptSource: Admitter['acceptSource'] = (source, options) =>
    acceptWith(source.path, options, () => openSource(source, intake));
  return {
    accept: (body, name, options) =>
      acceptWith(name, options, () => openUpload(body, options.relative ?? labelOf(name), intake)),
    acceptFile: (path, name, options) =>
      acceptSource({ path, name: labelOf(name), relative: labelOf(name), size: 0 }, options),
    acceptSource,
  };
}

async function openUpload(
  body: AsyncIterable<Uint8Array>,
  relative: string,
  intake: AdmitterOptions,
): Promise<OpenSource> {
  const { original, kind, release } = await takeUpload(body, relative, intake.maxBytes);
  if (kind === 'scan') return openSource({ ...original, relative, kind }, intake).finally(release);
  return { original: relative.includes('/') ? { ...original, relative } : original, release };
}

/** Logs a rejected file before rethrowing. */
async function logRejection<T>(path: string, log: RunLog, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const { code, message } = faultOf(error, 'intake');
    if (error instanceof MinutebookError) log.write({ event: 'refused', path, code, message });
    throw error;
  }
}

/** The PDF and its name are stored before the job is queued, so a sweep can recover from a crash in between. */
async function admit(
  { store, build, offer, enqueue }: AdmitterOptions,
  { original, transcription }: OpenSource,
  path: string,
  { priority, supply }: AcceptOptions,
  log: RunLog,
): Promise<Receipt> {
  const { sha256: id, name, size, relative } = original;
  await supply?.(store, id);
  const hasNewText = await supplyTranscription(store, id, transcription);
  if (relative && (await documentState(store, id)).record === null) await storePath(store, original);
  const duplicate = !original.stored && (await keepOriginal(store, original)) === 'present' && !hasNewText;
  log.write({
    event: 'taken',
    id,
    name,
    path,
    relative,
    size,
    duplicateOf: null,
    transcriptions: pathsOf(transcription),
  });
  await log.flush();
  if (offer) await offerToDocument(store, id, build.version, offer);
  const { status } = await requestImport(store, id, build.version);
  const receipt = { id, name, duplicate, batch: log.runId };
  if (status !== 'needed') return { ...receipt, status };
  await enqueue({ id, name, size, batch: log.runId, priority });
  return { ...receipt, status: 'queued' };
}

/** The status of the current result. Null if there is none, or only a failure that `version` is attempting again. */
export async function finalStatus(store: Store, id: string, version: string): Promise<FinalStatus | null> {
  const document = await documentState(store, id);
  const loaded = await readRecord(store, document.record);
  if (document.record !== null && loaded !== null) {
    const summary = summarise(loaded.record);
    const outdated = isOutdated(document.record.version, version);
    return { id, status: summary.status, name: loaded.record.file.name, summary, outdated };
  }
  const failure = document.pending === version ? null : await readFailure(store, document.failure);
  return failure && { id, status: 'failed', name: failure.file.name, failure };
}
