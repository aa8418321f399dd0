// Finds the documents that other processes have changed in a store.
import { editedSince } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { eventsAfter, logSizes } from '#pipeline/store/records/run-log.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { changesFor, sourcesOf } from '../changes.ts';
import { readSnapshot } from './snapshot.ts';

/** Finds every change, at the cost of listing the whole store. Null if the catalogue has to be built or relinked. */
export async function scanStore(store: Store, file: string): Promise<string[] | null> {
  const sources = await sourcesOf(store);
  const found = await readSnapshot(file, false, (db) => ({
    ...changesFor(db, sources),
    damaged: new Set(
      db
        .prepare("SELECT document FROM failures WHERE stage = 'catalogue'")
        .all()
        .map((row) => row.document),
    ),
  }));
  if (found === null || found.result.editsChanged) return null;
  const { added, changed, removed, damaged } = found.result;
  // Damaged records always count as changed, which would rewrite the catalogue after every scan.
  for (const { id, record } of changed)
    if (damaged.has(id) && !((await orCorruption(readRecord(store, record))) instanceof Error)) damaged.delete(id);
  return [...[...added, ...changed].map(({ id }) => id).filter((id) => !damaged.has(id)), ...removed];
}

/** Returns a function that gives the files that were corrected since its last call, once their records have followed. */
export async function followEdits(store: Store): Promise<() => Promise<string[] | null>> {
  let { last } = await editedSince(store, -1);
  let waiting: string[] = [];
  return async () => {
    const recent = await editedSince(store, last);
    last = recent.last;
    if (recent.files === null) return null;
    const files = [...new Set([...waiting, ...recent.files])];
    const states = await Promise.all(files.map((id) => documentState(store, id)));
    waiting = states.flatMap(({ id, unapplied }) => (unapplied > 0 ? id : []));
    return files.filter((id) => !waiting.includes(id));
  };
}

/**
 * Returns a function that gives the documents finished since its last call, according to the run logs. This finds
 * imports without listing the documents.
 */
export async function followRunLogs(store: Store): Promise<() => Promise<string[]>> {
  const read = await logSizes(store);
  return async () => (await eventsAfter(store, read)).flatMap((event) => (event.event === 'done' ? event.id : []));
}
