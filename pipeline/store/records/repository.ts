// The record repository: finds the current result of each document, verifies its checksum and migrates it on read.

import { hash } from 'node:crypto';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Failure } from '#schemas/failure.ts';
import { type MinutesRecord, minutesRecord } from '#schemas/record.ts';
import { parseResult } from '../earlier/migrations.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { canonicalJson } from './canonical-json.ts';
import { recordHash } from './content-hash.ts';
import { type DocumentState, type FailureRef, type RecordRef, resolveState, stateFolders } from './current.ts';
import { unreadableFailure } from './failures.ts';
import { readHistory } from './history.ts';
import { historyObjects } from './history-listing.ts';
import { mergeById } from './listing.ts';
import { type ListedMeeting, readMeetings } from './manifest.ts';
import { baseVersion, inputsOfVersion } from './versions.ts';
import { inVolume, readVolume, type Volume } from './volumes.ts';

export type { DocumentState, FailureRef, RecordRef };

export interface LoadedRecord {
  /** In the current schema. */
  readonly record: MinutesRecord;
  /** Of the stored bytes. */
  readonly sha256: string;
  /** The stored bytes, or the canonical JSON of a migrated record. */
  json(): Uint8Array;
  /** `recordHash` of the record as stored, which no migration changes. */
  contentHash(): string;
}

/** Hex digits in a document id. */
const idLength = 64;

/** All documents whose id starts with `prefix`, in id order. No record or failure is read. */
export async function* listDocuments(store: Store, prefix = ''): AsyncIterable<DocumentState> {
  const volumes = new Map<string, Volume>();
  const listings = stateFolders.map((folder) => store.list(`${folder}/${prefix}`, { strays: folder === 'history' }));
  for await (const { id, objects } of mergeById(listings)) {
    const document = await withVolume(store, await resolveState(store, id, objects), volumes);
    if (exists(document)) yield document;
  }
}

/** The state of one document. For an unknown id it has no original and no results. */
export async function documentState(store: Store, id: string): Promise<DocumentState> {
  return withVolume(store, await ownState(store, id), new Map());
}

/** The same for a file whose original has just been written. It takes one request, unless the file has a history. */
export async function newDocumentState(store: Store, id: string, size: number): Promise<DocumentState> {
  const history = await historyObjects(store, id, { strays: true });
  return history.length > 0 ? documentState(store, id) : resolveState(store, id, [{ key: keys.original(id), size }]);
}

/** The meetings that a base version found in a file, in printed order, the file itself first. */
export async function meetingsOf(store: Store, file: DocumentState, base: string): Promise<DocumentState[]> {
  if ((file.history.manifests.get(base)?.count ?? 1) === 1) return [file];
  const volume = await readVolume(store, file);
  const listed = volume.digests.get(base);
  const ids = listed ? [...listed.keys()].slice(1) : file.history.meetingIds;
  return [file, ...(await Array.fromAsync(ids, async (id) => inVolume(await ownState(store, id), volume)))];
}

/** The given later meetings of a file, whether or not they still exist. */
export async function documentsOfFile(
  store: Store,
  file: DocumentState,
  ids: readonly string[],
): Promise<DocumentState[]> {
  if (ids.length === 0) return [];
  const volume = await readVolume(store, file);
  return Array.fromAsync(ids, async (id) => inVolume(await ownState(store, id), volume));
}

/** The current meetings of the document's file with their ranges, in printed order. Empty if it has no record. */
export async function listedMeetings(store: Store, document: DocumentState): Promise<ListedMeeting[]> {
  const { id, fileId, record, history } = document;
  if (record === null) return [];
  const { manifests } = fileId === id ? history : await readHistory(store, fileId);
  const ref = manifests.get(baseVersion(record.version));
  if (ref !== undefined && ref.count > 1) return readMeetings(store, ref.key);
  return [{ id, range: null, digest: inputsOfVersion(record.version) }];
}

async function withVolume(store: Store, own: DocumentState, volumes: Map<string, Volume>): Promise<DocumentState> {
  if (own.fileId === own.id) return own;
  const volume = volumes.get(own.fileId) ?? (await readVolume(store, await ownState(store, own.fileId)));
  volumes.set(own.fileId, volume);
  return inVolume(own, volume);
}

async function ownState(store: Store, id: string): Promise<DocumentState> {
  const objects = await Promise.all(
    stateFolders.map(async (folder) =>
      folder === 'originals'
        ? ((await store.stat(keys.original(id))) ?? [])
        : Array.fromAsync(store.list(`${folder}/${id}/`, { strays: folder === 'history' })),
    ),
  );
  return resolveState(store, id, objects.flat());
}

/** The document with this id or id prefix, or null. Throws `bad_args` for a malformed or ambiguous prefix. */
export async function findDocument(store: Store, prefix: string): Promise<DocumentState | null> {
  if (!/^[0-9a-f]{1,64}$/.test(prefix))
    throw new MinutebookError('bad_args', `${JSON.stringify(prefix)} is not a document id or the start of one.`);
  const found =
    prefix.length === idLength
      ? [await documentState(store, prefix)].filter(exists)
      : await Array.fromAsync(listDocuments(store, prefix));
  if (found.length <= 1) return found[0] ?? null;
  throw new MinutebookError(
    'bad_args',
    `${found.length} documents in ${store.place} have an id that starts with ${prefix}. Give more digits.`,
  );
}

/** The current record of a document, otherwise its failure, otherwise null. */
export async function currentResult(
  store: Store,
  { record, failure }: DocumentState,
): Promise<MinutesRecord | Failure | null> {
  return (await readRecord(store, record))?.record ?? readFailure(store, failure);
}

/** `currentResult` by id or id prefix. Throws `bad_args` unless exactly one document matches and it has a result. */
export async function findResult(store: Store, prefix: string): Promise<MinutesRecord | Failure> {
  const document = await findDocument(store, prefix);
  if (document === null)
    throw new MinutebookError('bad_args', `No document in ${store.place} has an id that starts with ${prefix}.`);
  const result = await currentResult(store, document);
  if (result !== null) return result;
  throw new MinutebookError('bad_args', `Document ${document.id} has no result yet. Run \`minutebook retry\`.`);
}

/** The current record of every document that has one, in id order. */
export async function* currentRecords(store: Store): AsyncIterable<RecordRef> {
  for await (const { record } of listDocuments(store)) if (record !== null) yield record;
}

type RecordAddress = Omit<RecordRef, 'size'>;

/** Null if the record does not exist. Throws `store_corrupt` if it is damaged, `upgrade_required` if it is too new. */
export async function readRecord(store: Store, ref: RecordAddress | null): Promise<LoadedRecord | null> {
  const stored = ref && (await readVerified(store, ref));
  if (ref === null || stored === null) return null;
  const { bytes, sha256 } = stored;
  const { result: record, migrated } = parseResult(bytes, ref.key);
  if (record.type !== 'minutes' || record.id !== ref.id)
    throw new MinutebookError('store_corrupt', `${ref.key} is not a record of this document.`);
  return {
    record,
    sha256,
    json: () => (migrated ? Buffer.from(canonicalJson(minutesRecord, record)) : bytes),
    contentHash: () => recordHash(migrated ? JSON.parse(Buffer.from(bytes).toString()) : record),
  };
}

/** `readRecord` for a given version, whether or not it is current. */
export async function readVersion(store: Store, id: string, version: string): Promise<LoadedRecord | null> {
  const checksums = (await readHistory(store, id)).checksums.get(version) ?? [];
  return readRecord(store, { id, version, key: keys.record(id, version), checksums });
}

export async function storedRecord(store: Store, id: string, version: string): Promise<MinutesRecord | null> {
  return (await readVersion(store, id, version))?.record ?? null;
}

/** Of any version that starts with `version`. It settles a new document with one request. */
export async function hasRecord(store: Store, id: string, version = ''): Promise<boolean> {
  return (await Array.fromAsync(store.list(`records/${id}/${version}`))).length > 0;
}

/** A file's first record of a base version, or null while one of its meetings is pending. */
export async function finishedRecord(store: Store, id: string, version: string): Promise<RecordRef | null> {
  if (!(await hasRecord(store, id, version))) return null;
  const file = await documentState(store, id);
  const meetings = await meetingsOf(store, file, version);
  return meetings.every(({ records }) => records.has(version)) ? (file.records.get(version) ?? null) : null;
}

/** Null unless the record exists and matches its checksum. Cheaper than `readRecord`, because nothing is parsed. */
export async function checkRecord(store: Store, ref: RecordRef): Promise<{ hasLostPage: boolean } | null> {
  const stored = await orCorruption(readVerified(store, ref));
  if (stored === null || stored instanceof Error) return null;
  return { hasLostPage: Buffer.from(stored.bytes).includes('"PAGE_FAILED"') };
}

/** The canonical text that a record's evidence points into. Throws `store_corrupt` if it is missing or modified. */
export async function readText(store: Store, record: MinutesRecord, version: string): Promise<Uint8Array> {
  return readVerifiedText(store, record.id, version, record.extraction.textSha256);
}

/** The same, for a caller that knows the text's checksum without the record. */
export async function readVerifiedText(store: Store, id: string, version: string, sha256: string): Promise<Uint8Array> {
  const key = keys.text(id, version);
  const text = await store.get(key);
  if (text !== null && hash('sha256', text) === sha256) return text;
  throw new MinutebookError('store_corrupt', `${key} ${text === null ? 'is missing' : 'does not match its record'}.`);
}

/** A damaged failure reads as a `store_corrupt` failure, so that the document can still be listed and retried. */
export async function readFailure(store: Store, ref: FailureRef | null): Promise<Failure | null> {
  if (ref === null) return null;
  const found = await orCorruption(store.get(ref.key).then((bytes) => bytes && parseResult(bytes, ref.key).result));
  if (found === null) return null;
  return found instanceof Error || found.type !== 'failure' ? unreadableFailure(ref) : found;
}

/** By the name of its object without the extension, whether or not it is current. */
export function storedFailure(store: Store, id: string, name: string): Promise<Failure | null> {
  return readFailure(store, { id, key: keys.failure(id, name), version: name, size: 0, attemptsBefore: 0 });
}

async function readVerified(store: Store, ref: RecordAddress): Promise<{ bytes: Uint8Array; sha256: string } | null> {
  const bytes = await store.get(ref.key);
  if (bytes === null) return null;
  const sha256 = hash('sha256', bytes);
  if (ref.checksums.length === 0 || ref.checksums.includes(sha256)) return { bytes, sha256 };
  // A concurrent writer may have added its checksum and its record since the history was listed.
  if ((await readHistory(store, ref.id)).checksums.get(ref.version)?.includes(sha256)) return { bytes, sha256 };
  throw new MinutebookError('store_corrupt', `${ref.key} does not match its checksum.`);
}

/** A history alone is no document: an import may be killed before it stores the PDF. */
function exists({ originalSize, record, failure }: DocumentState): boolean {
  return originalSize !== null || record !== null || failure !== null;
}
