// The catalogue of a command, the library or MCP, which is updated when a task first reads it.
import type { DatabaseSync } from 'node:sqlite';
import {
  catalogueFileOf,
  catalogueFileOrTemporary,
  modelCatalogueFile,
  publicCatalogueFile,
} from '#catalogue/location.ts';
import { lackingIn } from '#pipeline/public/missing.ts';
import type { Protect, ProtectedStore } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Catalogue } from './context.ts';
import { openUpdater } from './local-updates.ts';
import type { ArchiveOptions } from './options.ts';

interface LocalCatalogue extends Catalogue {
  readonly protect: Protect;
  close(): Promise<void>;
}

/** Loads SQLite, which a command such as `status` does not need. */
const snapshots = () => import('#catalogue/live/snapshot.ts');

export function openLocalCatalogue(store: Store, options: ArchiveOptions): LocalCatalogue {
  const named = options.catalogue ?? null;
  const updater = openUpdater(store, options);
  /** The latest update of each catalogue. Undefined if the next one has to list the whole store. */
  let full: Promise<string> | undefined;
  let shown: Promise<string> | undefined;
  /** The documents that have been reported since. An empty set stands for an edit of bodies or people. */
  let reported: Set<string> | undefined;
  let boundary: Protect | undefined;
  let logs: 'follow' | 'restart' | undefined;

  async function updateForCheck(file: string, ids: readonly string[] | null): Promise<unknown> {
    if (logs === undefined) return updater.update({ file });
    const { forgetPosition, updateFromLogs } = await import('#catalogue/live/logged-changes.ts');
    if (logs === 'restart') forgetPosition(file);
    logs = 'follow';
    return updateFromLogs(store, file, ids ?? [], (only) => updater.update({ file, only }));
  }

  const check: Protect = async (id) => {
    const { localBoundary } = await import('#catalogue/protection/local.ts');
    boundary ??= localBoundary(store, { ...options, update: updateForCheck });
    return boundary(id);
  };
  /** An output tells by itself what it lacks. */
  async function checkForSearch(): Promise<ProtectedStore> {
    const result = await check();
    options.onLacking?.(lackingIn(result.checked));
    return result;
  }
  async function updatedFull(): Promise<string> {
    const [before, only] = [full, reported && [...reported]];
    reported = undefined;
    if (before === undefined) full = updater.updateForRead({ file: catalogueFileOf(store, named) });
    else full = only === undefined ? before : before.then((file) => updater.update({ file, only }).then(() => file));
    return full;
  }
  async function updatedPublic(): Promise<string> {
    const file = publicCatalogueFile(catalogueFileOf(store, named));
    shown ??= checkForSearch().then(({ checked }) => updater.updateForRead({ file, public: checked }));
    return shown;
  }
  async function currentFile(isPublic: boolean): Promise<string> {
    const isAsItIs = options.update === 'never' && (isPublic || (full ?? reported) === undefined);
    const file = isAsItIs ? await existingFile(store, named, isPublic) : null;
    return file ?? (isPublic ? updatedPublic() : updatedFull());
  }
  const file = (): string => catalogueFileOrTemporary(store, named);
  return {
    protect: check,
    file,
    customFile: () => options.catalogue,
    currentFile,
    async read(isPublic, use) {
      const current = await currentFile(isPublic);
      return options.update === 'never' ? readAnyVersion(current, use) : readCurrent(current, isPublic, use);
    },
    async forModel() {
      const { protectForModel } = await import('#catalogue/protection/boundary.ts');
      const { checked } = protectForModel(await check());
      options.onLacking?.({ ...lackingIn(checked), damaged: 0 });
      const own = await updater.updateForRead({ file: modelCatalogueFile(file()), public: checked });
      return { checked, file: own, read: (use) => readCurrent(own, true, use) };
    },
    async readAsShown(use) {
      const { statusOfFile } = await import('#catalogue/file-status.ts');
      if ((await statusOfFile(file())) !== 'catalogue') return undefined;
      return (await (await snapshots()).readSnapshot(file(), false, use))?.result;
    },
    changed(id) {
      reported ??= new Set();
      if (id !== null) reported.add(id);
      shown = undefined;
    },
    async linksEdited() {
      shown = undefined;
      // Only the reported documents have changed, so the store need not be listed again.
      const only = [...(reported ?? [])];
      await updater.updateForRead({ file: catalogueFileOf(store, named), only });
      for (const id of only) reported?.delete(id);
    },
    allChanged() {
      [full, shown, logs] = [undefined, undefined, undefined];
    },
    followLogs(isAnew) {
      logs = isAnew ? 'restart' : 'follow';
    },
    async listFromLogs() {
      if (logs === undefined) return undefined;
      await updateForCheck(file(), [...(reported ?? [])]);
      return readCurrent(file(), false, (await import('#catalogue/inventory.ts')).listingIn);
    },
    caughtUp: async () => void (await updatedFull()),
    async status(isPublic) {
      const revision = (await snapshots()).revisionOf(isPublic ? publicCatalogueFile(file()) : file());
      return { revision, progress: null, updating: false, error: null };
    },
    close: updater.close,
  };
}

/** Reads the store only to refuse a public catalogue that lacks a mask. Null if the public catalogue is wanted and has yet to be built by today's rules. */
async function existingFile(store: Store, named: string | null, isPublic: boolean): Promise<string | null> {
  const { statusOfFile } = await import('#catalogue/file-status.ts');
  const file = named ?? catalogueFileOf(store, null, { update: false });
  const publicFile = publicCatalogueFile(file);
  if (isPublic) {
    if ((await statusOfFile(publicFile)) !== 'catalogue') return null;
    const sql = 'SELECT document, fingerprint FROM document_inputs';
    const found = await (await snapshots()).readSnapshot(publicFile, true, (db) => db.prepare(sql).all());
    if (found === null) return null;
    const { requireMasksIn } = await import('#catalogue/protection/unreached.ts');
    const fingerprints = new Map(found.result.map((row) => [String(row.document), String(row.fingerprint)]));
    await requireMasksIn(store, fingerprints).catch((error: unknown) => {
      // A copy of the catalogue may be used where there is no store.
      if (!(named && error instanceof MinutebookError && error.code === 'bad_args')) throw error;
    });
    return publicFile;
  }
  if ((await statusOfFile(file)) === 'catalogue') return file;
  throw new MinutebookError(
    'bad_args',
    `${file} is not a catalogue. \`minutebook catalogue\` builds one from a store.`,
  );
}

async function readCurrent<Result>(
  file: string,
  isPublic: boolean,
  use: (db: DatabaseSync) => Result,
): Promise<Result> {
  return (await snapshots()).requireSnapshot(file, isPublic, use);
}

async function readAnyVersion<Result>(file: string, use: (db: DatabaseSync) => Result): Promise<Result> {
  const { openForReading } = await import('#catalogue/database.ts');
  const { catalogueFault } = await import('#catalogue/faults.ts');
  try {
    using db = openForReading(file);
    return use(db);
  } catch (error) {
    throw catalogueFault(error, file);
  }
}
