// Decides which record and which failure of a document are current. This rule exists nowhere else.
import { partsOfKey } from '../store/keys.ts';
import type { Store, StoredObject } from '../store/store.ts';
import { type History, parseHistory } from './history.ts';
import { inLoggedOrder } from './logged-order.ts';

interface ResultRef extends StoredObject {
  /** SHA-256 of the PDF. */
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
  /** In bytes; null if the store does not have the PDF. */
  readonly originalSize: number | null;
  /** The record of the most recently requested version that has one. */
  readonly record: RecordRef | null;
  /** The most recently requested failure, unless `record` is at least as recent. */
  readonly failure: FailureRef | null;
  /** The most recently requested version, if it has no result yet. */
  readonly pending: string | null;
  /** All records, by version. */
  readonly records: ReadonlyMap<string, RecordRef>;
  /** The last failure of each version. */
  readonly failures: ReadonlyMap<string, FailureRef>;
  readonly history: History;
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
  const history = parseHistory(inFolder('history'));
  const records = byVersion(
    refsOf(inFolder('records')).map((ref) => ({ ...ref, checksums: history.checksums.get(ref.version) ?? [] })),
  );
  const failures = byVersion(
    refsOf(inFolder('failures'))
      .map(failureRef)
      .sort((one, other) => one.attemptsBefore - other.attemptsBefore),
  );
  const finished = new Set([...records.keys(), ...failures.keys()]);
  const ranked = history.requested.filter((version) => finished.has(version));
  if (!ranked.some((version) => records.has(version)))
    ranked.push(...(await inLoggedOrder(store, id, [...finished.difference(new Set(ranked))])));
  const [latest = ''] = ranked;
  const [requested] = history.requested;
  return {
    id,
    originalSize: inFolder('originals')[0]?.size ?? null,
    record: ranked.flatMap((version) => records.get(version) ?? [])[0] ?? null,
    failure: records.has(latest) ? null : (failures.get(latest) ?? null),
    pending: requested === undefined || finished.has(requested) ? null : requested,
    records,
    failures,
    history,
  };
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
