// Chooses the catalogue that an export selects from.
import { differingFromCheck } from '#catalogue/inventory.ts';
import { readSnapshot } from '#catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary, clearedCatalogueFile, publicCatalogueFile } from '#catalogue/location.ts';
import { updateCatalogue } from '#catalogue/update.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { exportLimits } from '../limits.ts';

export interface CatalogueSource {
  readonly store: Store;
  /** The full catalogue, if it is not the default one. */
  readonly catalogue?: string | undefined;
  /** Set for a public export. */
  readonly publicStore: ProtectedStore | undefined;
  readonly onlyCleared: boolean;
  /** The full catalogue has just taken in the store's logs. */
  readonly isFollowed?: boolean | undefined;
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
export function exportCatalogue(source: CatalogueSource): ExportCatalogue {
  const { store, catalogue, publicStore, onlyCleared, isFollowed, signal } = source;
  const locate = (): string => {
    const full = catalogueFileOrTemporary(store, catalogue ?? null);
    if (!publicStore) return full;
    return onlyCleared ? clearedCatalogueFile(full) : publicCatalogueFile(full);
  };
  const options = { store, public: publicStore?.checked, onlyCleared, onProgress: () => signal.throwIfAborted() };
  return {
    async update() {
      const file = locate();
      const only = publicStore ? await changedIn(file, publicStore) : isFollowed ? [] : undefined;
      return (await updateCatalogue({ ...options, file, only })).file;
    },
  };
}

/** The privacy check has looked at the store, so a public catalogue need not list it again. Undefined stands for all. */
async function changedIn(file: string, { checked }: ProtectedStore): Promise<string[] | undefined> {
  // The update reports or mends a file that cannot be read.
  const found = await readSnapshot(file, true, (db) => differingFromCheck(db, checked)).catch(() => null);
  return found && found.result.length <= exportLimits.maxLookups ? found.result : undefined;
}
