// Reports the progress of a batch from the store alone, because the queue may have been lost.

import type { LackingDocument } from '#pipeline/public/missing.ts';
import { listProfiles } from '#pipeline/stages/profiles/repository.ts';
import { type ProfileUsage, profileUsage } from '#pipeline/stages/profiles/usage.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type FailureGroup, failureGroups } from '#pipeline/store/records/quality.ts';
import { type DocumentState, documentState, listDocuments, readFailure } from '#pipeline/store/records/repository.ts';
import { eventsOfRun } from '#pipeline/store/records/run-log.ts';
import { profileDigest, profileOfVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Failure } from '#schemas/failure.ts';
import type { Replacement } from '#schemas/replacement.ts';
import type { ReturnedFile } from '#schemas/returned-file.ts';

export interface BatchStatus {
  /** The run whose log holds the names. */
  readonly batch: string;
  readonly documents: number;
  /** Have a record. */
  readonly done: number;
  readonly failed: number;
  readonly failures: readonly FailureGroup[];
  /** Have no record or failure yet. */
  readonly left: number;
  /** Rejected files, such as one that is not a PDF. */
  readonly refused: number;
  /** False while documents are still being added. */
  readonly closed: boolean;
  /** Only if documents of the batch replace others that are still in the store. */
  readonly replacements?: Replacement[];
  /** Only if files of the batch were withheld because they had been removed. */
  readonly returned?: ReturnedFile[];
  /** Only when all are finished, and if no public output has some of them. */
  readonly unpublished?: readonly Required<LackingDocument>[];
}

/** Up to this many documents are looked up one by one. For more, listing the store takes fewer requests. */
const maxLookups = 50;

/** Progress towards the version that the batch was submitted with. Throws `bad_args` if there is no such batch. */
export async function statusOfBatch(store: Store, batch: string): Promise<BatchStatus> {
  const { ids, version, refused, closed, replacements, returned } = await membersOf(store, batch);
  const own: Failure[] = [];
  let done = 0;
  for await (const { records, failures, record, failure, pending } of statesOf(store, ids)) {
    if (pending !== null && !records.has(version) && !failures.has(version)) continue;
    // A later run with other options may have succeeded where this batch failed.
    const failed = records.has(version) ? null : await readFailure(store, failure);
    if (failed !== null) own.push(failed);
    else if (record !== null) done += 1;
  }
  return {
    batch,
    documents: ids.size,
    done,
    failed: own.length,
    failures: failureGroups(own.map(({ code, message, file }) => ({ code, message, name: file.name }))),
    left: ids.size - done - own.length,
    refused,
    closed,
    ...(replacements.length > 0 && { replacements }),
    ...(returned.length > 0 && { returned }),
  };
}

/** The profiles of a batch's finished documents. Null if the store has no active profile. */
export async function profilesOfBatch(store: Store, batch: string): Promise<ProfileUsage | null> {
  const listed = await listProfiles(store);
  if (!listed.some(({ active }) => active)) return null;
  const byDigest = new Map(listed.map(({ hash, name }) => [profileDigest(hash), name]));
  const { ids, version } = await membersOf(store, batch);
  const names = await Array.fromAsync(statesOf(store, ids), ({ records }) => {
    const record = records.get(version);
    return record && (byDigest.get(profileOfVersion(record.version) ?? '') ?? null);
  });
  return profileUsage(names);
}

async function* statesOf(store: Store, ids: ReadonlySet<string>): AsyncIterable<DocumentState> {
  if (ids.size <= maxLookups) for (const id of [...ids].sort()) yield documentState(store, id);
  else for await (const document of listDocuments(store)) if (ids.has(document.id)) yield document;
}

interface Members extends Pick<BatchStatus, 'refused' | 'closed'> {
  readonly ids: ReadonlySet<string>;
  readonly version: string;
  readonly replacements: Replacement[];
  readonly returned: ReturnedFile[];
}

async function membersOf(store: Store, batch: string): Promise<Members> {
  const ids = new Set<string>();
  const replacements = new Map<string, Replacement>();
  const returned: ReturnedFile[] = [];
  let refused = 0;
  let version: string | null = null;
  let closed = false;
  for await (const event of eventsOfRun(store, batch)) {
    if (event.event === 'started') version = event.version;
    if (event.event === 'taken') ids.add(event.id);
    if (event.event === 'refused') refused += 1;
    if (event.event === 'replaced') {
      const { id, name, earlier } = event;
      replacements.set(id, { name, id, replaces: [...(replacements.get(id)?.replaces ?? []), earlier] });
    }
    if (event.event === 'returned') returned.push({ name: event.name, id: event.id, correction: event.correction });
    if (event.event === 'ended') closed = true;
  }
  if (version === null) throw new MinutebookError('bad_args', `There is no batch ${batch} in ${store.place}.`);
  return { ids, version, refused, closed, returned, replacements: [...replacements.values()] };
}
