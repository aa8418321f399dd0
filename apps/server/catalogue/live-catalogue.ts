// Gives routes access to the catalogue and keeps it up to date.
import type { DatabaseSync } from 'node:sqlite';
import { openForReading } from '../../../catalogue/database.ts';
import { publicCatalogueFile } from '../../../catalogue/location.ts';
import { updateCatalogue } from '../../../catalogue/update.ts';
import type { Store } from '../../../pipeline/store/store.ts';

export interface LiveCatalogue {
  /** Runs synchronous queries. Pass `isPublicRequest(request)`. */
  read<Result>(isPublic: boolean, use: (db: DatabaseSync) => Result): Promise<Result>;
  /** Reports that a document, or any other meeting of its file, was added, rebuilt or removed. */
  changed(id: string): void;
  close(): Promise<void>;
}

export function openLiveCatalogue(store: Store, locate: () => string): LiveCatalogue {
  const updates = new Map<boolean, Promise<{ readonly file: string }>>();
  return {
    async read(isPublic, use) {
      const file = isPublic ? publicCatalogueFile(locate()) : locate();
      if (!updates.has(isPublic)) updates.set(isPublic, updateCatalogue({ store, file, public: isPublic }));
      await updates.get(isPublic);
      using db = openForReading(file);
      return use(db);
    },
    changed: () => updates.clear(),
    close: async () => void (await Promise.allSettled(updates.values())),
  };
}
