// Chooses the catalogue that an export selects from.
import { differingFromCheck } from '#catalogue/inventory.ts';
import { readSnapshot } from '#catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary, clearedCatalogueFile, publicCatalogueFile } from '#catalogue/location.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

interface Source {
  readonly store: Store;
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  /** Set for a public export. */
  readonly publicStore: ProtectedStore | undefined;
  readonly onlyCleared: boolean;
  readonly signal: AbortSignal;
}

interface ExportCatalogue {
  /** Brings it up to date, and returns its file. */
  update(): Promise<string>;
}

/**
 * The full catalogue, the public one, or one of the cleared documents. The public catalogue cannot serve for
 * those: its names of people and titles of cases may come from documents that nobody has checked.
 */
export function exportCatalogue({ store, catalogue, publicStore, onlyCleared, signal }: Source): ExportCatalogue {
  const locate = (): string => {
    const full = catalogueFileOrTemporary(store, catalogue ?? null);
    if (!publicStore) return full;
    return onlyCleared ? clearedCatalogueFile(full) : publicCatalogueFile(full);
  };
  const options = { store, public: publicStore?.checked, onlyCleared, onProgress: () => signal.throwIfAborted() };
  return {
    async update() {
      const file = locate();
      return (await updateCatalogue({ ...options, file, only: publicStore && (await changedIn(file, publicStore)) }))
        .file;
    },
  };
}

/** Above this many documents, listing the store is cheaper than looking each one up. */
const maxLookups = 200;

/** The privacy check has looked at the store, so a public catalogue need not list it again. Undefined stands for all. */
async function changedIn(file: string, { checked }: ProtectedStore): Promise<string[] | undefined> {
  // The update reports or mends a file that cannot be read.
  const found = await readSnapshot(file, true, (db) => differingFromCheck(db, checked)).catch(() => null);
  return found && found.result.length <= maxLookups ? found.result : undefined;
}
