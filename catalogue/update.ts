// Updates the catalogue of a store incrementally and atomically.
import { backup, type DatabaseSync } from 'node:sqlite';
import PQueue from 'p-queue';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { setTestedFlags } from '#pipeline/system/config/compiler-flags.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isCorruption } from '#pipeline/system/system-errors.ts';
import { type Changes, changesFor, isEmpty, type Sources, sourcesOf } from './changes.ts';
import { inTransaction, openForReading, openForWriting, openLocked, versionOf } from './database.ts';
import { catalogueFault, isBusy } from './faults.ts';
import { statusOfFile } from './file-status.ts';
import { limits } from './limits.ts';
import { isDefaultCatalogue } from './location.ts';
import { replaceAtomically } from './new-file.ts';
import { catalogueVersion } from './version.ts';

export interface UpdateOptions {
  readonly store: Store;
  /** The catalogue file. It need not exist. */
  readonly file: string;
  /** Rebuild it even if it is up to date. */
  readonly rebuild?: boolean;
  /** Index the public view of these records. Use a separate file: see `publicCatalogueFile`. */
  readonly public?: Checked | undefined;
  /** With `public`, leave out the documents that are not cleared. Such a file must serve nothing else. */
  readonly onlyCleared?: boolean;
  /** Check only the files of these documents, instead of listing the store. A build ignores it. */
  readonly only?: readonly string[] | undefined;
  /** Called as documents are read. */
  readonly onProgress?: (done: number, total: number) => void;
}

/** What an update did, in documents. */
export interface Update {
  readonly file: string;
  /** True if the catalogue was built from scratch. */
  readonly built: boolean;
  readonly added: number;
  readonly changed: number;
  readonly removed: number;
  readonly unchanged: number;
}

/**
 * Brings the catalogue up to date. It is built from scratch if it is missing, damaged or has another version.
 * Readers see the old state or the new one, also after a crash.
 *
 * Rejects with `bad_args` if `file` is not a catalogue, otherwise with a store error or a `catalogueFault`.
 */
export function updateCatalogue(options: UpdateOptions): Promise<Update> {
  return updates.add(() => runUpdate(options));
}

/**
 * Drops deleted text from the full-text indexes and from the free pages of the file. A file that is damaged, or that
 * another program is reading, is rebuilt instead.
 */
export function compactCatalogue(options: UpdateOptions): Promise<void> {
  return updates.add(async () => {
    if (!compactInPlace(options.file)) await runUpdate({ ...options, rebuild: true });
  });
}

function compactInPlace(file: string): boolean {
  try {
    using db = openLocked(file);
    const indexes = db.prepare(
      "SELECT name FROM sqlite_schema WHERE sql LIKE '%USING fts5%' AND sql NOT LIKE '%fts5vocab%'",
    );
    db.exec(dontWait);
    for (const { name } of indexes.all()) db.exec(`INSERT INTO ${name} (${name}) VALUES ('optimize')`);
    db.exec(`${waitForReaders()}; COMMIT; VACUUM`);
    return db.prepare('PRAGMA wal_checkpoint(TRUNCATE)').get()?.busy === 0;
  } catch (error) {
    if (isBusy(error) || isCorruption(catalogueFault(error, file))) return false;
    throw error;
  }
}

/** Once a writer has the lock, only readers can block it. Until it commits, it then keeps its pages in memory. */
const dontWait = 'PRAGMA busy_timeout = 0';
const waitForReaders = (): string => `PRAGMA busy_timeout = ${limits.readerMilliseconds}`;

/** SQLite waits for locks synchronously, so two concurrent updates in one process would block each other. */
const updates = new PQueue({ concurrency: 1 });

async function runUpdate(options: UpdateOptions): Promise<Update> {
  const { store, file } = options;
  const status = await statusOfFile(file);
  if (status === 'foreign' || (status === 'unknown' && !isDefaultCatalogue(store, file)))
    throw new MinutebookError('bad_args', `${file} exists and is not a catalogue. Choose another file.`);
  try {
    const sources = await sourcesOf(store, options.only, options.public);
    if (status === 'catalogue' && options.rebuild !== true) {
      const update = await updateInPlace(options, sources).catch((error: unknown) => {
        if (error instanceof MinutebookError || !isCorruption(catalogueFault(error, file))) throw error;
        return null;
      });
      if (update !== null) return update;
    }
    return await build(options, options.only ? await sourcesOf(store, undefined, options.public) : sources);
  } catch (error) {
    throw catalogueFault(error, file);
  }
}

/** Null if the file is of another version: it must be built. */
async function updateInPlace(options: UpdateOptions, sources: Sources): Promise<Update | null> {
  {
    using db = openForWriting(options.file);
    if (!isCurrent(db, options)) return null;
    const changes = changesFor(db, sources, options.only);
    if (isEmpty(changes)) return described(options, changes, false);
  }
  {
    using db = openLocked(options.file);
    try {
      return await commitChanges(db, options, sources);
    } catch (error) {
      if (!isBusy(error)) throw error;
    }
  }
  return updateCopy(options, sources);
}

const isCurrent = (db: DatabaseSync, options: UpdateOptions): boolean =>
  versionOf(db) === catalogueVersion(options.public !== undefined);

/** It loads the word lists and all linking, which a search in a current catalogue does not need. */
const writing = () => import('./write-changes.ts');

/** `db` comes from `openLocked`. Another process may have changed the file while this one waited for the lock. */
async function commitChanges(db: DatabaseSync, options: UpdateOptions, sources: Sources): Promise<Update | null> {
  if (!isCurrent(db, options)) return null;
  const changes = changesFor(db, sources, options.only);
  const { writeChanges } = await writing();
  db.exec(dontWait);
  await writeChanges(db, options.store, changes, { ...options, beforeLinks: () => undefined });
  // If a user has switched the file to WAL, the checkpoint changes its modification time, which a server watches.
  db.exec(`${waitForReaders()}; COMMIT; PRAGMA wal_checkpoint(PASSIVE)`);
  return described(options, changes, false);
}

/** An unfinished query in another program blocks every commit. That program keeps the old file until it reconnects. */
async function updateCopy(options: UpdateOptions, sources: Sources): Promise<Update | null> {
  using locked = openLocked(options.file);
  const make = async (copy: string): Promise<Update | null> => {
    // SQLite does not copy from a connection that is writing.
    using original = openForReading(options.file);
    await backup(original, copy, { rate: pagesPerStep });
    using db = openLocked(copy);
    return await commitChanges(db, options, sources);
  };
  return await replaceAtomically(options.file, make, locked);
}

const pagesPerStep = 10_000;

async function build(options: UpdateOptions, sources: Sources): Promise<Update> {
  // By default V8 lets the heap grow to four times what is in use, which is most of a large build's memory.
  setTestedFlags('--heap-growing-percent=33');
  return replaceAtomically(options.file, async (file) => {
    const db = openForWriting(file);
    try {
      return await buildIn(db, options, sources);
    } finally {
      db.close();
    }
  });
}

/** The new file is private until it is renamed, so it needs no journal on disk. Foreign keys are checked at the end. */
async function buildIn(db: DatabaseSync, options: UpdateOptions, sources: Sources): Promise<Update> {
  const { addIndices, defineTables } = await import('./table-creation.ts');
  const { writeChanges } = await writing();
  db.exec('PRAGMA journal_mode = MEMORY; PRAGMA synchronous = OFF; PRAGMA foreign_keys = OFF');
  const update = await inTransaction(db, async () => {
    defineTables(db, options.public !== undefined);
    setMerging(db, mergingInBuild);
    const changes = changesFor(db, sources);
    await writeChanges(db, options.store, changes, { ...options, beforeLinks: () => addIndices(db) });
    return described(options, changes, true);
  });
  const [dangling] = db.prepare('PRAGMA foreign_key_check').all();
  if (dangling !== undefined)
    throw new MinutebookError(
      'internal',
      `A row of ${dangling.table} refers to a row of ${dangling.parent} that does not exist.`,
    );
  db.exec(`INSERT INTO search_index (search_index) VALUES ('optimize'); PRAGMA optimize = 0x10002`);
  setMerging(db, defaultMerging);
  return update;
}

/** Segments of one level at which FTS5 starts to merge them, and at which it must. A build merges once, at its end. */
const defaultMerging = { automerge: 4, crisismerge: 16 };
const mergingInBuild = { automerge: 0, crisismerge: 500 };

function setMerging(db: DatabaseSync, options: typeof defaultMerging): void {
  for (const [name, value] of Object.entries(options))
    db.exec(`INSERT INTO search_index (search_index, rank) VALUES ('${name}', ${value})`);
}

function described({ file }: UpdateOptions, changes: Changes, built: boolean): Update {
  const { added, changed, removed, unchanged } = changes;
  return { file, built, added: added.length, changed: changed.length, removed: removed.length, unchanged };
}
