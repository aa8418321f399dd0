// Lists the files of a store.

import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { damageError } from '#pipeline/store/edits/repository.ts';
import { listDocuments, type RecordRef } from '#pipeline/store/records/repository.ts';

export type UncountedStep = 'links' | 'downloads' | 'commit';

export interface Run {
  readonly store: ProtectedStore;
  readonly jobs: number;
  /** The cache of the site lies beside this file. Default: the store's catalogue. */
  readonly catalogue?: string | undefined;
  readonly signal: AbortSignal;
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
}

export async function listFiles({ store, signal }: Run): Promise<Map<string, StoredFile>> {
  const files = new Map<string, StoredFile>();
  for await (const { id, fileId, record, history, damage, unapplied } of listDocuments(store)) {
    signal.throwIfAborted();
    const file: StoredFile = files.get(fileId) ?? { id: fileId, records: [], revision: 0, unapplied: 0 };
    files.set(fileId, file);
    if (id === fileId) Object.assign(file, { revision: history.revision, unapplied });
    if (damage[0]) file.damage = damageError(fileId, damage[0]).message;
    if (record !== null) file.records.push(record);
  }
  return files;
}
