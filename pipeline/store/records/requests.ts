// Registers a user's request for a version of a document, and reports whether that version already has a result.

import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import type { Failure } from '#schemas/failure.ts';
import type { Store } from '../objects/store.ts';
import { updateCurrentKeys } from './current-keys.ts';
import { appendRequest } from './history.ts';
import { quarantineRecord } from './quarantine.ts';
import { checkRecord, type DocumentState, documentState, meetingsOf, readFailure } from './repository.ts';

export type Requested =
  | { readonly status: 'known'; readonly hasLostPage?: true }
  | { readonly status: 'failed'; readonly failure: Failure }
  | { readonly status: 'needed'; readonly attemptsBefore: number };

/** For an import or upload. A version that has failed is not attempted again. */
export async function requestImport(
  store: Store,
  id: string,
  version: string,
  state?: DocumentState,
): Promise<Requested> {
  const document = state ?? (await documentState(store, id));
  const failure = await failureOf(store, document, version);
  // The caller has the PDF, so it can replace a stored copy that was lost or damaged.
  if (failure === null || failure.code === 'store_corrupt' || document.originalSize === null)
    return request(store, document, version, failure);
  // A retry with other options has succeeded since. Importing the same folder again must not undo that.
  if (document.failure === null) return withoutJob(store, document, version, { status: 'known' });
  await appendRequest(store, document, version);
  return withoutJob(store, document, version, { status: 'failed', failure });
}

/** For a retry or re-extraction. A version that has failed is attempted again. */
export async function requestRetry(store: Store, id: string, version: string): Promise<Requested> {
  const document = await documentState(store, id);
  return request(store, document, version, await failureOf(store, document, version));
}

function failureOf(store: Store, { records, failures }: DocumentState, version: string): Promise<Failure | null> {
  return readFailure(store, records.has(version) ? null : (failures.get(version) ?? null));
}

async function request(
  store: Store,
  document: DocumentState,
  version: string,
  failure: Failure | null,
): Promise<Requested> {
  await appendRequest(store, document, version);
  const known = document.records.has(version) && (await checkRecords(store, document, version));
  if (known && document.originalSize !== null) return withoutJob(store, document, version, known);
  return { status: 'needed', attemptsBefore: failure?.attempts ?? 0 };
}

/** The request may have made an earlier result current, or the job of this one was killed before it wrote the keys. */
async function withoutJob(store: Store, before: DocumentState, version: string, result: Requested): Promise<Requested> {
  const isUnchanged = before.history.requested[0] === version;
  await updateCurrentKeys(store, before.id, isUnchanged ? before : undefined).catch(ignoreReadOnly);
  return result;
}

/** Null unless every meeting of the file has an intact record. Quarantines damaged ones, so that they can be written again. */
async function checkRecords(store: Store, file: DocumentState, version: string): Promise<Requested | null> {
  let [isComplete, hasLostPage] = [true, false];
  for (const { records } of await meetingsOf(store, file, version)) {
    const record = records.get(version);
    const intact = record && (await checkRecord(store, record));
    if (intact?.hasLostPage) hasLostPage = true;
    if (intact) continue;
    if (record !== undefined) await quarantineRecord(store, record);
    isComplete = false;
  }
  return isComplete ? { status: 'known', ...(hasLostPage && { hasLostPage }) } : null;
}
