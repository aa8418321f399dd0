// Selects the documents that `retry` processes.

import { isTransientPageFailure } from '#extractors/validation/page-checks.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { ErrorCode } from '#schemas/failure.ts';
import type { Store } from '../objects/store.ts';
import { documentDescriber, type StoredDocument } from './backlog.ts';
import { type DocumentState, listDocuments, type RecordRef, readFailure, readRecord } from './repository.ts';
import { readLogs } from './status.ts';
import { baseVersion, isOutdated } from './versions.ts';

export interface RetryFilter {
  readonly code?: ErrorCode | undefined;
  /** Also select partly read documents whose record has another version. */
  readonly partlyRead?: boolean;
  /** The version that the run would make of a document, if that depends on the document. */
  versionOf?(document: DocumentState): Promise<string>;
}

/** Failures of any version (of one code, if given). Without a code, also unfinished, outdated and incomplete documents. */
export async function selectForRetry(
  store: Store,
  usual: string,
  { code, partlyRead, versionOf }: RetryFilter = {},
): Promise<StoredDocument[]> {
  const logs = partlyRead || code === undefined ? await readLogs(store) : null;
  const isIncomplete = async (record: RecordRef | null, version: string): Promise<boolean> => {
    const found = record !== null && baseVersion(record.version) === version ? await logs?.summaryOf(record) : null;
    if (found instanceof Error || !found?.summary.codes.includes('PAGE_FAILED')) return false;
    const loaded = await orCorruption(readRecord(store, record));
    return !(loaded instanceof Error) && loaded?.record.issues.some(isTransientPageFailure) === true;
  };
  const isPartial = async (record: RecordRef | null, version: string): Promise<boolean> => {
    const found = record === null || baseVersion(record.version) === version ? null : await logs?.summaryOf(record);
    return !(found instanceof Error) && found?.summary.status === 'partly-read';
  };
  const describe = documentDescriber(store);
  const documents: StoredDocument[] = [];
  for await (const document of listDocuments(store)) {
    const { record, failure, pending } = document;
    const version = (await versionOf?.(document)) ?? usual;
    if (failure === null && pending === null && (await isIncomplete(record, version))) {
      documents.push({ ...(await describe(document)), isIncomplete: true });
      continue;
    }
    const partial = partlyRead && (await isPartial(record, version));
    if (!partial && code !== undefined && (await readFailure(store, failure))?.code !== code) continue;
    const isOpen = record === null || failure !== null || pending !== null;
    if (partial || isOpen || isOutdated(record.version, version)) documents.push(await describe(document));
  }
  // The meetings of a volume are one file to process.
  return [...new Map(documents.map((file) => [file.id, file])).values()];
}
