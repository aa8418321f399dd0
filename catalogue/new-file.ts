// Replaces a database atomically, by renaming a finished temporary file. It needs no hard links.
import { renameSync, rmSync, statSync } from 'node:fs';
import { open, readdir, rm } from 'node:fs/promises';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import pRetry from 'p-retry';
import { storeFault } from '#pipeline/system/system-errors.ts';
import { isRunning } from '#pipeline/system/temporary-folders.ts';
import { openLocked } from './database.ts';
import { isBusy } from './faults.ts';

/**
 * `make` writes a temporary file in the same folder, which is then flushed and renamed to `file`. Temporary files of
 * killed processes are removed first. `locked` is the caller's connection to `file`, if it already holds the write lock.
 */
export async function replaceAtomically<Result>(
  file: string,
  make: (part: string) => Promise<Result>,
  locked?: DatabaseSync,
): Promise<Result> {
  const part = `${file}.${process.pid}.part`;
  try {
    await removeLeftovers(file);
    // A restarted container gives its program the same process id again.
    await rm(part, { force: true });
  } catch (error) {
    throw storeFault(error, `Writing ${file}`);
  }
  try {
    const result = await make(part);
    await flushed(part);
    using lock = locked ?? lockIfUsable(file);
    await renameOver(part, file, lock);
    return result;
  } finally {
    await rm(part, { force: true });
  }
}

/** Null if the file is missing, empty or damaged, in which case nobody is writing to it. */
function lockIfUsable(file: string): DatabaseSync | null {
  try {
    return statSync(file).size > 0 ? openLocked(file) : null;
  } catch (error) {
    if (isBusy(error)) throw error;
    return null;
  }
}

/**
 * SQLite finds a journal by its name, and would apply that of the old file to the new one: see "Mispairing database files
 * and hot journals" in https://www.sqlite.org/howtocorrupt.html. The lock keeps other writers from starting another.
 *
 * Windows refuses to replace a file that is open, also in this process or a virus scanner. So after a failure, the lock
 * is given up, and the attempts go on for about three seconds.
 */
async function renameOver(part: string, file: string, lock: DatabaseSync | null): Promise<void> {
  const attempt = (): void => {
    for (const suffix of ['-journal', '-wal', '-shm']) rmSync(file + suffix, { force: true });
    renameSync(part, file);
  };
  try {
    await pRetry(attempt, { retries: 5, minTimeout: 100, onFailedAttempt: () => lock?.[Symbol.dispose]() });
  } catch (error) {
    const advice = 'If another program has the catalogue open, close it there. Then run the command again.';
    throw storeFault(error, `Replacing ${file}`, advice);
  }
}

async function flushed(file: string): Promise<void> {
  const handle = await open(file, 'r+');
  await handle.sync().finally(() => handle.close());
}

/** Deletes the temporary files of killed processes. */
export async function removeLeftovers(file: string): Promise<void> {
  const folder = path.dirname(file);
  const leftOver = /^\.(\d{1,10})\.part(?:-journal)?$/;
  for (const name of await readdir(folder)) {
    if (!name.startsWith(path.basename(file))) continue;
    const [, pid] = leftOver.exec(name.slice(path.basename(file).length)) ?? [];
    if (pid !== undefined && !isRunning(Number(pid))) await rm(path.join(folder, name), { force: true });
  }
}
