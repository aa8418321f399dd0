// Keeps `current/<id>.json`, which tells a reader of the store alone what `current.ts` has decided.
// It is derived, and minutebook itself never follows it.
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { hasPlainHistory } from './history.ts';
import { type DocumentState, documentState, documentsOfFile, listDocuments, listedMeetings } from './repository.ts';

/** Requests at a time. */
const batchSize = 16;
/** Only a store that does not show what was written needs more. */
const mostRounds = 20;

/** Null for a document without a result, which has no key. */
async function contentOf(store: Store, document: DocumentState): Promise<string | null> {
  const { id, fileId, record, failure } = document;
  if (record === null && failure === null) return null;
  const meetings = id === fileId ? await orCorruption(listedMeetings(store, document)) : [];
  const later = meetings instanceof Error ? [] : meetings.slice(1).map((meeting) => meeting.id);
  return textOf(id, fileId, record?.version, failure?.key, later);
}

function textOf(id: string, file: string, version?: string, failure?: string, laterMeetings: string[] = []): string {
  const [record = null, text = null] = version ? [keys.record(id, version), keys.text(id, version)] : [];
  return `${JSON.stringify({ id, file, record, text, failure: failure ?? null, laterMeetings })}\n`;
}

/**
 * For the first record of a file that had a plain history, in two requests instead of eleven. False if anything else has
 * happened to the file, so that `updateCurrentKeys` must follow.
 */
export async function writeFirstKey(store: Store, id: string, version: string): Promise<boolean> {
  const written = await store.putIfAbsent(keys.current(id), Buffer.from(textOf(id, id, version)));
  return written === 'written' && hasPlainHistory(store, id, version, { isRead: true });
}

async function isRight(store: Store, id: string, content: string | null): Promise<boolean> {
  const stored = await orCorruption(store.get(keys.current(id)));
  return !(stored instanceof Error) && (stored && Buffer.from(stored).toString()) === content;
}

async function filterInBatches<Entry>(
  all: readonly Entry[],
  test: (entry: Entry) => Promise<boolean>,
): Promise<Entry[]> {
  const found: Entry[] = [];
  for (let at = 0; at < all.length; at += batchSize) {
    const batch = all.slice(at, at + batchSize);
    const results = await Promise.all(batch.map(test));
    found.push(...batch.filter((_, index) => results[index]));
  }
  return found;
}

/**
 * Call after a write that can change a result of the file. Returns the number of changed keys.
 *
 * No lock is needed: whoever writes a key resolves the document again afterwards, so the last writer leaves it right.
 */
export async function updateCurrentKeys(store: Store, fileId: string, known?: DocumentState): Promise<number> {
  const update = async (document: DocumentState): Promise<boolean> => {
    const [key, content] = [keys.current(document.id), await contentOf(store, document)];
    if (await isRight(store, document.id, content)) return false;
    await (content === null ? store.delete(key) : store.replace(key, Buffer.from(content)));
    return true;
  };
  const changed = new Set<string>();
  let file = known ?? (await documentState(store, fileId));
  let ids = file.history.meetingIds;
  for (let round = 0; round < mostRounds; round++) {
    // The file's key comes last, because it names the others.
    ids = (await filterInBatches(await documentsOfFile(store, file, ids), update)).map(({ id }) => id);
    const written = (await update(file)) ? [...ids, fileId] : ids;
    if (written.length === 0) break;
    for (const id of written) changed.add(id);
    file = await documentState(store, fileId);
  }
  return changed.size;
}

interface WrongKey {
  readonly id: string;
  readonly fileId: string;
  readonly isMissing: boolean;
}

/** Reads no record. */
export async function wrongCurrentKeys(store: Store, signal?: AbortSignal): Promise<WrongKey[]> {
  const listed = await Array.fromAsync(store.list('current/'), ({ key }) =>
    /^current\/([0-9a-f]{64})\.json$/.exec(key),
  );
  const stored = new Set(listed.flatMap((match) => match?.[1] ?? []));
  const wanted = new Map<string, { fileId: string; content: string | null }>();
  for (const id of stored) wanted.set(id, { fileId: id, content: null });
  for await (const document of listDocuments(store))
    wanted.set(document.id, { fileId: document.fileId, content: await contentOf(store, document) });
  const wrong = await filterInBatches([...wanted], async ([id, { content }]) => {
    signal?.throwIfAborted();
    if (!stored.has(id)) return content !== null;
    if (await isRight(store, id, content)) return false;
    // A worker may have finished since the listing.
    return !(await isRight(store, id, await contentOf(store, await documentState(store, id))));
  });
  return wrong.map(([id, { fileId }]) => ({ id, fileId, isMissing: !stored.has(id) }));
}

/** Writes the missing and stale keys of a store, and deletes those without a document. Returns how many it changed. */
export async function updateAllCurrentKeys(store: Store, signal?: AbortSignal): Promise<number> {
  let changed = 0;
  const files = new Set((await wrongCurrentKeys(store, signal)).map(({ fileId }) => fileId));
  await filterInBatches([...files], async (fileId) => {
    signal?.throwIfAborted();
    const count = await updateCurrentKeys(store, fileId);
    changed += count;
    return false;
  });
  return changed;
}
