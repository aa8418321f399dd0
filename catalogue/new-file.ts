// Replaces a file atomically, by renaming a finished temporary file. It needs no hard links.
import { open, readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import pRetry from 'p-retry';
import { storeFault } from '../pipeline/system-errors.ts';
import { isRunning } from '../pipeline/temporary-folders.ts';

/**
 * `make` writes a temporary file in the same folder, which is then flushed and renamed to `file`. Temporary files of
 * killed processes are removed first.
 */
export async function replaceAtomically<Result>(
  file: string,
  make: (part: string) => Promise<Result>,
): Promise<Result> {
  try {
    await removeLeftovers(file);
  } catch (error) {
    throw storeFault(error, `Writing ${file}`);
  }
  const part = `${file}.${process.pid}.part`;
  try {
    const result = await make(part);
    await flushed(part);
    await renameOver(part, file);
    return result;
  } finally {
    await rm(part, { force: true });
  }
}

/** Windows refuses to replace a file while a reader or a virus scanner has it open. This waits about three seconds. */
async function renameOver(part: string, file: string): Promise<void> {
  try {
    await pRetry(() => rename(part, file), { retries: 5, minTimeout: 100 });
  } catch (error) {
    throw storeFault(error, `Replacing ${file}`);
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
