// Opens the catalogue's SQLite database.
import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { limits } from './limits.ts';

/** `MBUC` in the file header, so that another program's database is never mistaken for a catalogue. */
export const applicationId = 0x4d425543;

/** The tables need not exist yet. */
export function openForWriting(file: string): DatabaseSync {
  const db = new DatabaseSync(file, { timeout: limits.busyMilliseconds, enableForeignKeyConstraints: true });
  return configured(db, '');
}

/** Closes the connection if the file turns out to be damaged, because Windows could not replace it otherwise. */
function configured(db: DatabaseSync, pragmas: string): DatabaseSync {
  try {
    db.exec(`${pragmas}; PRAGMA cache_size = -${limits.cacheKibibytes}`);
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/** Opens a file in a write transaction. That waits for other writers, and rolls back the journal of a killed one. */
export function openLocked(file: string): DatabaseSync {
  for (;;) {
    const { ino } = statSync(file);
    using opened = new DisposableStack();
    const db = opened.use(openForWriting(file));
    db.exec('BEGIN IMMEDIATE');
    // The writer before this one may have replaced the file.
    if (statSync(file).ino !== ino) continue;
    opened.move();
    return db;
  }
}

/**
 * Opens a read-only connection. If an update was killed in mid-transaction, SQLite's journal is rolled back
 * first.
 */
export function openForReading(file: string, timeout: number = limits.busyMilliseconds): DatabaseSync {
  try {
    return readOnly(file, timeout);
  } catch (error) {
    if (!hasHotJournal(error)) throw error;
    rollBackJournal(file);
    return readOnly(file, timeout);
  }
}

function readOnly(file: string, timeout: number): DatabaseSync {
  const db = new DatabaseSync(file, { readOnly: true, timeout, allowExtension: false });
  return configured(db, 'PRAGMA query_only = ON; PRAGMA trusted_schema = OFF');
}

/** SQLITE_READONLY_ROLLBACK (sqlite.org/rescode.html): rolling back a hot journal needs a writable connection. */
const readOnlyRollback = 776;

function hasHotJournal(error: unknown): boolean {
  return error instanceof Error && 'errcode' in error && error.errcode === readOnlyRollback;
}

/** The first read on a writable connection rolls back a hot journal. */
function rollBackJournal(file: string): void {
  const db = openForWriting(file);
  try {
    db.prepare('SELECT count(*) FROM sqlite_schema').get();
  } finally {
    db.close();
  }
}

/** The version that a catalogue was made with, or null if it is not finished. */
export function versionOf(db: DatabaseSync, schema: 'main' | 'catalogue' = 'main'): string | null {
  const known = db.prepare(`SELECT 1 AS found FROM ${schema}.sqlite_schema WHERE name = 'catalogue_info'`).get();
  if (known === undefined) return null;
  const value = db.prepare(`SELECT value FROM ${schema}.catalogue_info WHERE key = 'version'`).get()?.value;
  return typeof value === 'string' ? value : null;
}

/** Another release may have rebuilt a public catalogue since it was updated. Call it in the reading transaction. */
export function requireVersion(db: DatabaseSync, version: string, schema?: 'catalogue'): void {
  if (versionOf(db, schema) !== version) throw replacedError();
}

export const replacedError = (): MinutebookError =>
  new MinutebookError('conflict', 'Another program replaced the catalogue. Try again.');

/** Changes with every update, unlike the file's time and size. It is random, so a rebuilt file has a new one too. */
export const generationOf = (db: DatabaseSync): string =>
  String(db.prepare("SELECT value FROM catalogue_info WHERE key = 'generation'").get()?.value);

/** Keeps the result until the catalogue changes, so callers must not change it. */
export function oncePerGeneration<Result>(find: (db: DatabaseSync) => Result): (db: DatabaseSync) => Result {
  let latest: { readonly generation: string; readonly result: Result } | undefined;
  return (db) => {
    const generation = generationOf(db);
    if (latest?.generation !== generation) latest = { generation, result: find(db) };
    return latest.result;
  };
}

export function renewGeneration(db: DatabaseSync): void {
  db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('generation', ?)").run(randomUUID());
}

/** Commits if `work` resolves and rolls back if it rejects. */
export async function inTransaction<Result>(db: DatabaseSync, work: () => Promise<Result>): Promise<Result> {
  db.exec('BEGIN IMMEDIATE');
  try {
    const result = await work();
    db.exec('COMMIT');
    return result;
  } catch (error) {
    if (db.isTransaction) db.exec('ROLLBACK');
    throw error;
  }
}

/** Runs queries on one state of the full catalogue. */
export type ReadCatalogue = <Result>(use: (db: DatabaseSync) => Result) => Promise<Result>;
