// Reads a catalogue that another process may be writing, without blocking the event loop on its lock.

import { existsSync, statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import pRetry from 'p-retry';
import { openForReading, replacedError, versionOf } from '../database.ts';
import { catalogueFault, isBusy } from '../faults.ts';
import { limits } from '../limits.ts';
import { catalogueVersion } from '../version.ts';

/** Changes with the file, but may miss a change on a file system with coarse times. A cache needs `generationOf` too. */
export function revisionOf(file: string): string | null {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats ? `${stats.mtimeMs}-${stats.size}` : null;
}

/** Runs `use` in one transaction. Null if the file is missing or has another version. */
export async function readSnapshot<Result>(
  file: string,
  isPublic: boolean,
  use: (db: DatabaseSync) => Result,
): Promise<{ readonly result: Result } | null> {
  // Only SQLite may open the file: closing any other descriptor would release this process's POSIX locks.
  if (!existsSync(file)) return null;
  const attempt = (): { result: Result } | null => {
    using db = openForReading(file, 0);
    db.exec('BEGIN');
    return versionOf(db) === catalogueVersion(isPublic) ? { result: use(db) } : null;
  };
  try {
    return await pRetry(attempt, {
      shouldRetry: ({ error }) => isBusy(error),
      retries: Number.POSITIVE_INFINITY,
      minTimeout: 10,
      maxTimeout: 200,
      maxRetryTime: limits.busyMilliseconds,
    });
  } catch (error) {
    throw catalogueFault(error, file);
  }
}

/** For a catalogue that has just been updated. Throws `conflict` if it is missing or has another version. */
export async function requireSnapshot<Result>(
  file: string,
  isPublic: boolean,
  use: (db: DatabaseSync) => Result,
): Promise<Result> {
  const found = await readSnapshot(file, isPublic, use);
  if (found === null) throw replacedError();
  return found.result;
}
