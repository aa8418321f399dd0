// Selects the documents that `retry` processes.

import { isTransientPageFailure } from '../../../extractors/validation/page-checks.ts';
import type { ErrorCode } from '../../../schemas/failure.ts';
import { orCorruption } from '../../system-errors.ts';
import type { Store } from '../objects/store.ts';
import { documentDescriber, type StoredDocument } from './backlog.ts';
import { listDocuments, type RecordRef, readFailure, readRecord } from './repository.ts';
import { readLogs } from './status.ts';
import { baseVersion, isOutdated, optionsOf } from './versions.ts';

export interface RetrySelection {
  readonly documents: readonly StoredDocument[];
  /** Outdated or pending documents that keep their record, because they were requested with other options. */
  readonly otherOptions: number;
}

export interface RetryFilter {
  readonly code?: ErrorCode | undefined;
  /** Also select partly read documents whose record has another version. */
  readonly partlyRead?: boolean;
  /** Digests of other options that count as the same. */
  readonly alike?: readonly string[];
}

/** Failures of any version (of one code, if given). Without a code, also unfinished, outdated and incomplete documents. */
export async function selectForRetry(
  store: Store,
  version: string,
  { code, partlyRead, alike = [] }: RetryFilter = {},
): Promise<RetrySelection> {
  const logs = partlyRead || code === undefined ? await readLogs(store) : null;
  const isIncomplete = async (record: RecordRef | null): Promise<boolean> => {
    const found = record !== null && baseVersion(record.version) === version ? await logs?.summaryOf(record) : null;
    if (found instanceof Error || !found?.summary.codes.includes('PAGE_FAILED')) return false;
    const loaded = await orCorruption(readRecord(store, record));
    return !(loaded instanceof Error) && loaded?.record.issues.some(isTransientPageFailure) === true;
  };
  const isPartial = async (record: RecordRef | null): Promise<boolean> => {
    const found = record === null || baseVersion(record.version) === version ? null : await logs?.summaryOf(record);
    return !(found instanceof Error) && found?.summary.status === 'partly-read';
  };
  const describe = documentDescriber(store);
  const documents: StoredDocument[] = [];
  let otherOptions = 0;
  for await (const document of listDocuments(store)) {
    const { record, failure, pending } = document;
    if (failure === null && pending === null && (await isIncomplete(record))) {
      documents.push({ ...(await describe(document)), isIncomplete: true });
      continue;
    }
    const partial = partlyRead && (await isPartial(record));
    if (!partial && code !== undefined && (await readFailure(store, failure))?.code !== code) continue;
    if (partial || record === null || failure !== null) documents.push(await describe(document));
    else if (pending === null && !isOutdated(record.version, version)) continue;
    else if ([optionsOf(version), ...alike].includes(optionsOf(pending ?? record.version)))
      documents.push(await describe(document));
    else otherOptions += 1;
  }
  // The meetings of a volume are one file to process.
  return { documents: [...new Map(documents.map((file) => [file.id, file])).values()], otherOptions };
}
