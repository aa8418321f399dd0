// Counts the documents of a store by status: read, partly read, failed or unfinished.

import type { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Failure } from '#schemas/failure.ts';
import type { Store } from '../objects/store.ts';
import { readStoredPath } from '../originals/stored-path.ts';
import {
  type FailureGroup,
  failureGroups,
  type NamedSummary,
  type Quality,
  qualityOf,
  withSettledKind,
} from './quality.ts';
import { listDocuments, type RecordRef, readFailure, readRecord } from './repository.ts';
import { runEvents } from './run-log.ts';
import { summarise } from './summary.ts';
import { isOutdated } from './versions.ts';

/** `read`, `partlyRead`, `failed` and `unfinished` add up to `documents`. */
export interface StoreStatus extends Quality {
  /** This pipeline's version with the options of its last run, or with the default options if it has not run here. */
  readonly version: string;
  /** Number of current records by version. */
  readonly versions: Readonly<Record<string, number>>;
  readonly documents: number;
  /** Total size of the PDFs. */
  readonly bytes: number;
  /** Documents with a failure and no record. */
  readonly failed: number;
  readonly failures: readonly FailureGroup[];
  /** Documents with neither a record nor a failure. */
  readonly unfinished: number;
  /** Documents whose current record comes from an older pipeline. */
  readonly outdated: number;
  /** Documents that keep their record while a requested one is not finished. */
  readonly pending: number;
  /** Documents that keep their record because a later attempt failed. */
  readonly failedWithRecord: number;
  readonly runs: number;
  /** Start of the last run, ISO 8601; null if there was none. */
  readonly lastRun: string | null;
}

/**
 * `ours` is this program's version. It only determines what counts as outdated.
 * `isPaper` tells the records whose kind the catalogue has overruled.
 */
export async function statusOf(
  store: Store,
  ours: string,
  isPaper?: (record: RecordRef) => boolean | undefined,
): Promise<StoreStatus> {
  const { summaryOf, starts } = await readLogs(store);
  const counts = { documents: 0, bytes: 0, unfinished: 0, outdated: 0, pending: 0, failedWithRecord: 0 };
  const versions = new Map<string, number>();
  const summaries: NamedSummary[] = [];
  const fileIds = new Map<string, string>();
  const failures: (Pick<Failure, 'code' | 'message' | 'advice'> & { name: string })[] = [];
  for await (const { id, fileId, originalSize, record, failure, pending } of listDocuments(store)) {
    counts.documents += 1;
    if (id === fileId) counts.bytes += originalSize ?? 0;
    else fileIds.set(id, fileId);
    if (record === null) {
      const found = await readFailure(store, failure);
      if (found === null) counts.unfinished += 1;
      else failures.push({ ...found, name: await pathOf(store, found) });
      continue;
    }
    versions.set(record.version, (versions.get(record.version) ?? 0) + 1);
    if (isOutdated(record.version, ours)) counts.outdated += 1;
    if (pending !== null) counts.pending += 1;
    if (failure !== null) counts.failedWithRecord += 1;
    const summary = await summaryOf(record);
    if (summary === null) counts.unfinished += 1;
    else if (summary instanceof Error)
      failures.push({ code: summary.code, message: summary.message, advice: summary.advice, name: `${id}.pdf` });
    else summaries.push({ ...summary, summary: withSettledKind(summary.summary, isPaper?.(record)) });
  }
  return {
    version: starts.findLast(({ version }) => !isOutdated(version, ours))?.version ?? ours,
    versions: Object.fromEntries(versions),
    ...qualityOf(summaries, fileIds),
    ...counts,
    failed: failures.length,
    failures: failureGroups(failures),
    runs: starts.length,
    lastRun: starts.at(-1)?.time ?? null,
  };
}

export interface CurrentFailure {
  readonly failure: Failure;
  /** Within the imported folder; the file name if that is unknown. */
  readonly path: string;
  /** True if an earlier record of the document is still served. */
  readonly hasRecord: boolean;
}

/** The documents whose last attempt failed, in id order. */
export async function* currentFailures(store: Store): AsyncIterable<CurrentFailure> {
  for await (const document of listDocuments(store)) {
    const failure = await readFailure(store, document.failure);
    if (failure !== null) yield { failure, path: await pathOf(store, failure), hasRecord: document.record !== null };
  }
}

async function pathOf(store: Store, { id, file }: Failure): Promise<string> {
  return (await readStoredPath(store, id)) ?? file.name;
}

export interface Logs {
  /** Reads the record only if no log has its summary. Returns the error if that record is damaged. */
  summaryOf(record: RecordRef): Promise<NamedSummary | MinutebookError | null>;
  /** Oldest first. */
  readonly starts: { readonly time: string; readonly version: string }[];
}

export async function readLogs(store: Store): Promise<Logs> {
  const logged = new Map<string, NamedSummary>();
  const starts: Logs['starts'] = [];
  for await (const event of runEvents(store)) {
    if (event.event === 'started') starts.push(event);
    if (event.event === 'done' && event.summary !== null && event.summary.meetings === undefined)
      logged.set(`${event.id}/${event.version}`, { id: event.id, name: event.name, summary: event.summary });
  }
  return {
    summaryOf: async (ref) => logged.get(`${ref.id}/${ref.version}`) ?? orCorruption(readSummary(store, ref)),
    starts: starts.sort((one, other) => Date.parse(one.time) - Date.parse(other.time)),
  };
}

async function readSummary(store: Store, ref: RecordRef): Promise<NamedSummary | null> {
  const loaded = await readRecord(store, ref);
  return loaded && { id: ref.id, name: loaded.record.file.name, summary: summarise(loaded.record) };
}
