// Keeps two runs out of one folder, with a file lock that the operating system releases when a process dies.
import { DatabaseSync } from 'node:sqlite';
import { isBusy } from '#catalogue/faults.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';

/** Node.js has no file locks, so this holds a transaction on an empty SQLite file. */
export function lockFolder(file: string, folder: string): Disposable {
  const db = new DatabaseSync(file);
  try {
    db.exec('PRAGMA journal_mode = MEMORY; BEGIN IMMEDIATE');
    return db;
  } catch (error) {
    db.close();
    if (!isBusy(error)) throw error;
    throw new MinutebookError('conflict', `Another run is publishing to ${folder}. Wait until it has ended.`);
  }
}
