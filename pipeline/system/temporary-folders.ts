// Names temporary files after their process, so that those of a killed process can be found and deleted.
import { lstat, readdir, rm } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { errnoOf } from './system-errors.ts';

/** The name of this machine without dots, which separate the fields of a temporary name. */
export const host = (): string => os.hostname().replaceAll(/[^A-Za-z0-9-]/g, '-');

/** For `mkdtemp`. `name` has the form `minutebook-upload-`. */
export const temporaryPrefix = (name: string): string => path.join(os.tmpdir(), `${name}${host()}.${process.pid}.`);

/** Deletes the temporary folders of processes on this machine that have ended. Those of other users are skipped. */
export async function clearTemporaryFolders(): Promise<void> {
  for (const name of await readdir(os.tmpdir()).catch(() => [])) {
    const [, machine, pid] = /^minutebook-[a-z]{1,20}-([^.]{1,255})\.(\d{1,10})\./.exec(name) ?? [];
    if (machine !== host()) continue;
    const folder = path.join(os.tmpdir(), name);
    // A restarted container gives its program the same process id again.
    const hasEnded =
      Number(pid) === process.pid
        ? ((await lstat(folder).catch(() => null))?.mtimeMs ?? 0) < performance.timeOrigin
        : !isRunning(Number(pid));
    if (hasEnded) await rm(folder, { recursive: true, force: true }).catch(() => undefined);
  }
}

export function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM: it runs, under another user.
    return errnoOf(error) === 'EPERM';
  }
}
