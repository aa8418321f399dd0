// Lists the files of a store.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { inTransaction } from '#catalogue/database.ts';
import { documentsInFiles, isSettled } from '#catalogue/inventory.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { damageError } from '#pipeline/store/edits/repository.ts';
import { listDocuments, type RecordRef } from '#pipeline/store/records/repository.ts';
import { exportLimits } from '../../limits.ts';
import { keyOf } from '../version.ts';

export type UncountedStep = 'links' | 'downloads' | 'commit';

export interface Run {
  readonly store: ProtectedStore;
  readonly jobs: number;
  /** The cache of the site lies beside this file. Default: the store's catalogue. */
  readonly catalogue?: string | undefined;
  readonly signal: AbortSignal;
  /** Neither the store nor a bucket is listed. */
  readonly followsLogs?: boolean | undefined;
  /** Called when nothing speaks against the site's place any more, and before its first file is written. */
  readonly beforeWrite?: (() => Promise<unknown>) | undefined;
  /** Announces a step, and returns a function to call after each of its `total` units. */
  startStep(step: 'read' | 'pdf' | 'pages' | 'search', total: number): () => void;
  /** Announces a step that has no units to count. `total` is the number of documents that it works on. */
  announce?(step: UncountedStep, total: number): void;
}

export interface StoredFile {
  readonly id: string;
  /** The current records of its meetings. */
  readonly records: RecordRef[];
  /** The number of its stored inputs. */
  revision: number;
  /** How many of them are newer than its records. */
  unapplied: number;
  /** What is wrong with its history. */
  damage?: string;
  hasFailed?: boolean;
}

/** All files, or only the given ones. */
export async function listFiles({ store, signal }: Run, only?: readonly string[]): Promise<Map<string, StoredFile>> {
  const files = new Map<string, StoredFile>();
  const states = only ? documentsInFiles(store, only) : listDocuments(store);
  for await (const { id, fileId, record, failure, history, damage, unapplied } of states) {
    signal.throwIfAborted();
    const file: StoredFile = files.get(fileId) ?? { id: fileId, records: [], revision: 0, unapplied: 0 };
    files.set(fileId, file);
    if (id === fileId) Object.assign(file, { revision: history.revision, unapplied, hasFailed: !!failure });
    if (damage[0]) file.damage = damageError(fileId, damage[0]).message;
    if (record !== null) file.records.push(record);
  }
  for (const { records } of files.values()) records.sort((one, other) => (one.id < other.id ? -1 : 1));
  return files;
}

/** All files. A run that follows the logs takes from the site's cache those of which the privacy check has no news. */
export async function currentFiles(db: DatabaseSync, run: Run): Promise<Map<string, StoredFile>> {
  const checked = Map.groupBy(Object.values(run.store.checked), ({ file }) => file);
  const keys = new Map(
    Array.from(checked, ([id, own]) => [id, own.every(({ fingerprint }) => isSettled(fingerprint)) && keyOf(own)]),
  );
  const rows = rowsOf<Record<'id' | 'checked' | 'file', string>>(db, 'SELECT * FROM site_listing');
  const kept = new Map(rows.flatMap(({ id, checked: key, file }) => (key === keys.get(id) ? [[id, file]] : [])));
  const missing = [...keys.keys()].filter((id) => !kept.has(id));
  const only = run.followsLogs && missing.length <= exportLimits.maxLookups ? missing : undefined;
  const files = await listFiles(run, only);
  await inTransaction(db, async () => {
    const add = db.prepare('REPLACE INTO site_listing VALUES (?, ?, ?)');
    const drop = db.prepare('DELETE FROM site_listing WHERE id = ?');
    for (const { id } of rows) if (!kept.has(id) || !(only || files.has(id))) drop.run(id);
    for (const [id, file] of files) {
      const [key, json] = [keys.get(id), JSON.stringify(file)];
      if (key && json !== kept.get(id)) add.run(id, key, json);
    }
  });
  if (only) for (const [id, json] of kept) files.set(id, JSON.parse(json));
  return files;
}
