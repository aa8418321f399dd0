// Decides which record and which failure of a document are current. This rule exists nowhere else.

import { inLoggedOrder } from '../earlier/logged-order.ts';
import { isKey, partsOfKey } from '../objects/keys.ts';
import type { Store, StoredObject } from '../objects/store.ts';
import { type Damage, damagedInputs, leftovers } from './damage.ts';
import { type History, parseHistory } from './history.ts';
import { baseVersion, inputsOfVersion, withoutInputs } from './versions.ts';

interface ResultRef extends StoredObject {
  readonly id: string;
  readonly version: string;
}

export interface RecordRef extends ResultRef {
  /** Acceptable SHA-256 digests. Empty for records of store format 1. */
  readonly checksums: readonly string[];
}

export interface FailureRef extends ResultRef {
  readonly attemptsBefore: number;
}

/** What listings alone say about a document. */
export interface DocumentState {
  readonly id: string;
  /** SHA-256 of the PDF. Differs from `id` for the second and later meetings of a file. */
  readonly fileId: string;
  /** In bytes; null if the store does not have the PDF. */
  readonly originalSize: number | null;
  /** The record of the most recently requested version that has one. */
  readonly record: RecordRef | null;
  /** The most recently requested failure, unless `record` is at least as recent. */
  readonly failure: FailureRef | null;
  /** The most recently requested version, if it has no result yet. */
  readonly pending: string | null;
  /** By base version, the record with the document's assigned profile and latest inputs. */
  readonly records: ReadonlyMap<string, RecordRef>;
  /** Includes the records of earlier profiles and inputs. */
  readonly allRecords: readonly RecordRef[];
  /** The last failure of each version. */
  readonly failures: ReadonlyMap<string, FailureRef>;
  readonly history: History;
  /** In the history of its file. A document with any damage is not public. */
  readonly damage: readonly Damage[];
  /** How many of its file's inputs are newer than `record`. */
  readonly unapplied: number;
}

/** The top-level folders that determine the state of a document. */
export const stateFolders = ['originals', 'records', 'failures', 'history'] as const;

/**
 * Resolves a document from its objects in `stateFolders`. Results rank by when they were requested, not by when they
 * were written, so a job that finishes late or runs twice cannot override a later import.
 */
export async function resolveState(store: Store, id: string, objects: readonly StoredObject[]): Promise<DocumentState> {
  const inFolder = (folder: (typeof stateFolders)[number]): StoredObject[] =>
    objects.filter(({ key }) => key.startsWith(`${folder}/`));
  const history = parseHistory(inFolder('history').filter(({ key }) => isKey(key)));
  const allRecords = refsOf(inFolder('records')).map((ref) => ({
    ...ref,
    checksums: history.checksums.get(ref.version) ?? [],
  }));
  const { manifests, revision } = history;
  const { served, records } = resolveVariants(allRecords, history, (base) => manifests.get(base)?.digest ?? null);
  for (const base of records.keys()) if ((manifests.get(base)?.revision ?? 0) < revision) records.delete(base);
  const failures = byVersion(
    refsOf(inFolder('failures'))
      .map(failureRef)
      .sort((one, other) => one.attemptsBefore - other.attemptsBefore),
  );
  const finished = new Set([...records.keys(), ...failures.keys()]);
  const withResult = finished.union(served);
  const ranked = history.requested.filter((version) => withResult.has(version));
  if (!ranked.some((version) => served.has(version)))
    ranked.push(...(await inLoggedOrder(store, id, [...withResult.difference(new Set(ranked))])));
  const [latest = ''] = ranked;
  const requested = history.requested[0] ?? ranked[0];
  const record = ranked.flatMap((version) => served.get(version) ?? [])[0] ?? null;
  const pending = requested === undefined || finished.has(requested) ? null : requested;
  const unapplied = record ? revision - (manifests.get(baseVersion(record.version))?.revision ?? 0) : 0;
  const isSettled = record !== null && pending === null && unapplied === 0 && history.fileId === null;
  return {
    id,
    fileId: history.fileId ?? id,
    originalSize: inFolder('originals')[0]?.size ?? null,
    record,
    failure: records.has(latest) ? null : (failures.get(latest) ?? null),
    pending,
    records,
    allRecords,
    failures,
    history,
    damage: [
      ...damagedInputs(id, inFolder('history')),
      ...(isSettled ? leftovers(inFolder('history'), allRecords) : []),
    ],
    unapplied,
  };
}

/**
 * Picks one record per base version, among those with the digest of inputs that `digestOf` gives. `served` has the one
 * with the highest assignment. `records` omits it while a still higher assignment has no record, which makes the
 * document pending.
 */
export function resolveVariants(
  refs: readonly RecordRef[],
  history: History,
  digestOf: (base: string) => string | null | undefined,
): Record<'served' | 'records', Map<string, RecordRef>> {
  const served = new Map<string, RecordRef>();
  const records = new Map<string, RecordRef>();
  const listed = refs.filter(({ version }) => inputsOfVersion(version) === digestOf(baseVersion(version)));
  for (const [base, variants] of Map.groupBy(listed, ({ version }) => baseVersion(version))) {
    const stored = new Map(variants.map((ref) => [withoutInputs(ref.version), ref]));
    const assignments = history.assignments.filter(({ version }) => baseVersion(version) === base);
    const fulfilled = assignments.find(({ version }) => stored.has(version));
    const record = stored.get(fulfilled?.version ?? base) ?? variants[0];
    if (record === undefined) continue;
    served.set(base, record);
    if (fulfilled?.rank === assignments[0]?.rank) records.set(base, record);
  }
  return { served, records };
}

/** Ignores stray files, such as an editor's backup next to a record. */
function refsOf(objects: readonly StoredObject[]): ResultRef[] {
  return objects.flatMap((object) => {
    const parts = object.key.endsWith('.json') ? partsOfKey(object.key) : null;
    return parts?.version == null ? [] : [{ ...object, id: parts.id, version: parts.version }];
  });
}

function failureRef(ref: ResultRef): FailureRef {
  const [version = '', attemptsBefore] = ref.version.split('_');
  return { ...ref, version, attemptsBefore: Number(attemptsBefore) || 0 };
}

function byVersion<Ref extends ResultRef>(refs: readonly Ref[]): Map<string, Ref> {
  return new Map(refs.map((ref) => [ref.version, ref]));
}
