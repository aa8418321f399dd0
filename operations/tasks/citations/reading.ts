// What the tasks for an assistant share.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { TaskContext } from '../../archive/context.ts';

export interface CitationHooks {
  /** Takes as many results as it needs, which are read only then. Returns false when it wants no more. */
  readonly take?: (results: Iterable<object>, list?: 'results' | 'partial') => boolean;
}

export const wrongFolderAdvice =
  'An assistant starts minutebook in a folder of its own, so give --store the absolute path of the store.';

/** An empty store is an error, because an assistant would conclude that nothing was ever decided. */
export function readDocuments(
  { store, catalogue }: TaskContext,
  isPublic: boolean,
  use: (db: DatabaseSync) => unknown,
): Promise<void> {
  return catalogue.read(isPublic, (db) => {
    if (!db.prepare('SELECT 1 FROM documents LIMIT 1').get())
      throw new MinutebookError('bad_args', `The store ${store.place} has no documents. ${wrongFolderAdvice}`);
    use(db);
  });
}
