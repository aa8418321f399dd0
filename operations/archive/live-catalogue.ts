import { generationOf } from '#catalogue/database.ts';
import { type Indexer, startIndexer } from '#catalogue/live/indexer.ts';
import { openReaders } from '#catalogue/live/readers.ts';
import { revisionOf } from '#catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary, modelCatalogueFile, publicCatalogueFile } from '#catalogue/location.ts';
import { openBoundary, protectForModel } from '#catalogue/protection/boundary.ts';
import type { Archive } from '#pipeline/jobs/review/corrections/save.ts';
import { type Lacking, lackingIn } from '#pipeline/public/missing.ts';
import type { Checked, Protect } from '#pipeline/public/protected-store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { CatalogueNotReady } from './catalogue-status.ts';
import type { Catalogue } from './context.ts';
import { openPublicCatalogue } from './public-catalogue.ts';

export interface LiveCatalogue extends Catalogue {
  /** Starts the processes of the full catalogue ahead of its first use. */
  start(): void;
  /** Prepares for an edit of this document, if the catalogue is in use. */
  warmUp(id: string): void;
  readonly protect: Protect;
  /** Lists the whole store first, to include what other processes have just imported. */
  readonly protectAll: Protect;
  /** What the latest public answer lacked. */
  lacking(): Lacking;
  close(): Promise<void>;
}

/** Milliseconds. */
const waits = {
  /** After a reported change, until the previous state is served without waiting. */
  change: 1_000,
  /** For a catalogue that cannot be served as it is. Proxies close silent connections after 30 s or more. */
  build: 25_000,
  /** For a listing of the whole store, which another attempt would only start again. */
  listing: 600_000,
  /** Before a failed indexer is started again. */
  restart: 10_000,
  /** Between polls once there has been a public request, so that the next one finds the catalogue up to date. */
  publicPoll: 2_000,
} as const;

/** `named` is the file given with --catalogue. */
export function openLiveCatalogue(archive: Archive, address: string, named: string | null): LiveCatalogue {
  let location: string | undefined;
  let indexer: Indexer | undefined;
  let timer: NodeJS.Timeout | undefined;
  let changedAt = 0;
  let hasBackgroundChanges = false;
  let isClosed = false;
  const readers = openReaders();
  const fileOf = (isPublic: boolean): string => {
    location ??= catalogueFileOrTemporary(archive.store, named);
    return isPublic ? publicCatalogueFile(location) : location;
  };
  const runningIndexer = (): Indexer => {
    if (isClosed) throw new CatalogueNotReady('closing');
    if (indexer === undefined || (indexer.failure && performance.now() - indexer.failure.time > waits.restart)) {
      indexer = startIndexer({ address, file: fileOf(false) });
      changedAt = Date.now();
      readers.warmUp(fileOf(false));
    } else indexer.poll();
    return indexer;
  };
  const notReady = (): Error => indexer?.failure?.error ?? new CatalogueNotReady('building');
  async function update(ids: readonly string[] | null, wait: number = waits.build): Promise<void> {
    // A new indexer starts with all documents.
    if (hasBackgroundChanges || ids?.length !== 0) indexer?.update(ids, true);
    hasBackgroundChanges = false;
    if (!(await runningIndexer().caughtUp(wait))) throw notReady();
  }
  const read: LiveCatalogue['read'] = async (isPublic, run) => {
    const file = fileOf(isPublic);
    const snapshot = () => readers.read(file, isPublic, run);
    if (isPublic) {
      // An outdated public catalogue may hold text that has been closed since, so it is never served.
      const { promise: tooLong, reject } = Promise.withResolvers<never>();
      using _timeout = setTimeout(() => reject(notReady()), waits.build);
      timer ??= setInterval(() => indexer?.poll(), waits.publicPoll).unref();
      await Promise.race([publicCatalogue.update(file), tooLong]);
    } else {
      const running = runningIndexer();
      await running.caughtUp(Math.max(0, changedAt + waits.change - Date.now()));
      const stored = await orCorruption(snapshot());
      if (stored !== null && !(stored instanceof Error)) return stored.result;
      // The indexer rebuilds a damaged catalogue.
      if (!(await running.caughtUp(waits.build))) throw notReady();
    }
    const found = await snapshot();
    if (found === null) throw notReady();
    return found.result;
  };
  const boundary = openBoundary(archive, {
    update,
    read: (use) => read(false, use),
    revision: async () => `${await read(false, generationOf)} ${revisionOf(fileOf(false))}`,
  });
  let lacking: Lacking = { unanswered: 0, outdated: 0, damaged: 0 };
  const counts = new WeakMap<Checked, Lacking>();
  const protect: Protect = async (id) => {
    const result = await boundary(id);
    if (id !== undefined) return result;
    lacking = counts.get(result.checked) ?? lackingIn(result.checked);
    counts.set(result.checked, lacking);
    return result;
  };
  const publicCatalogue = openPublicCatalogue(address, protect);
  const modelCatalogue = openPublicCatalogue(address, () => protect().then(protectForModel));
  return {
    read,
    protect,
    lacking: () => lacking,
    protectAll: (id) => update(null, waits.listing).then(() => protect(id)),
    start: () => void runningIndexer(),
    warmUp: (id) => indexer?.warmUp(id),
    caughtUp: () => update([]),
    async status(isPublic) {
      const { progress, failure, isUpdating } = runningIndexer();
      if (isPublic) publicCatalogue.update(fileOf(true)).catch(() => undefined);
      const own = isPublic ? publicCatalogue.status() : null;
      return {
        revision: revisionOf(fileOf(isPublic)),
        progress: progress ?? own?.progress ?? null,
        // A public request waits for every change.
        updating: !isPublic && isUpdating(),
        error: failure?.error.message ?? own?.error ?? null,
      };
    },
    async forModel() {
      const [{ checked }, file] = [await protect(), modelCatalogueFile(fileOf(false))];
      await modelCatalogue.update(file);
      return {
        checked,
        file,
        async read(use) {
          const found = await readers.read(file, true, use);
          if (found === null) throw notReady();
          return found.result;
        },
      };
    },
    file: () => fileOf(false),
    customFile: () => fileOf(false),
    currentFile: (isPublic) => read(isPublic, () => fileOf(isPublic)),
    readAsShown: (use) => read(false, use),
    async linksEdited() {
      changedAt = Date.now();
      indexer?.update([], true);
    },
    allChanged() {
      changedAt = Date.now();
      indexer?.update(null, true);
    },
    changed(id, options) {
      if (options?.background) hasBackgroundChanges = true;
      else changedAt = Date.now();
      indexer?.update(id === null ? [] : [id], !options?.background);
    },
    async close() {
      isClosed = true;
      clearInterval(timer);
      await Promise.all([indexer?.close(), publicCatalogue.close(), modelCatalogue.close(), readers.close()]);
    },
  };
}
