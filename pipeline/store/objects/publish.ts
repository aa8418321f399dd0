// Gives a finished temporary file its final name, atomically.
import { hash } from 'node:crypto';
import { link, mkdir, readdir, rename, rm, rmdir, unlink } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import { statUnlinked } from './links.ts';

/** How `link` fails where there are no hard links (FAT, exFAT, many network shares). Windows reports EISDIR. */
const noHardLinks = ['EPERM', 'ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EMLINK', 'EISDIR', 'EINVAL', 'EACCES'];

/** How renaming onto a folder, or removing it, fails while it is occupied. Windows and SMB report the last three. */
const occupied = ['ENOTEMPTY', 'EEXIST', 'EPERM', 'EACCES', 'EBUSY'];

/** Contention ends within a round or two. An error that outlasts these rounds is a real one. */
const claimRounds = 50;
const roundMilliseconds = 10;

/** Of concurrent callers for one `file`, exactly one gets true. `key` identifies the file on every machine. */
export async function publishIfAbsent(temporary: string, file: string, key: string): Promise<boolean> {
  try {
    return await succeeds(link(temporary, file), ['EEXIST']);
  } catch (error) {
    if (!noHardLinks.includes(errnoOf(error) ?? '')) throw error;
    return publishByClaim(temporary, file, path.join(path.dirname(temporary), `claim-${hash('sha256', key)}`));
  }
}

/** Windows refuses while another program has `file` open. */
export async function publishOver(temporary: string, file: string): Promise<void> {
  for (let round = 1; !(await succeeds(rename(temporary, file), round < claimRounds ? occupied : [])); round += 1)
    await sleep(roundMilliseconds);
}

/**
 * Renaming a file overwrites its target, but renaming a folder onto a non-empty folder fails. So each writer wraps its
 * uniquely named file in a folder and renames that to `claim`. Only the file inside `claim` may be moved to the final
 * name, and any writer may move it. A killed writer therefore blocks nobody, and no lock has to expire.
 */
async function publishByClaim(temporary: string, file: string, claim: string): Promise<boolean> {
  const name = path.basename(temporary);
  const wrapper = `${temporary}.claim`;
  await mkdir(wrapper);
  try {
    await rename(temporary, path.join(wrapper, name));
    for (let round = 1; !(await succeeds(rename(wrapper, claim), round < claimRounds ? occupied : [])); round += 1) {
      await completeClaim(claim, file);
      await removeIfEmpty(claim);
      if (await statUnlinked(file)) return false;
      await sleep(roundMilliseconds);
    }
    await completeClaim(claim, file);
    // Only its owner deletes a claimed file. If ours is gone, it was published.
    const lost = await succeeds(unlink(path.join(claim, name)), ['ENOENT']);
    await removeIfEmpty(claim);
    return !lost;
  } finally {
    await rm(wrapper, { recursive: true, force: true });
  }
}

/** The order matters: if the rename succeeds, that file has held the claim since before `file` was seen to be absent. */
async function completeClaim(claim: string, file: string): Promise<void> {
  const names = await readdir(claim).catch((error: unknown): string[] => {
    if (errnoOf(error) === 'ENOENT') return [];
    throw error;
  });
  const claimed = names.find((name) => !name.startsWith('.'));
  if (claimed !== undefined && (await statUnlinked(file)) === null)
    await succeeds(rename(path.join(claim, claimed), file), ['ENOENT']);
}

async function removeIfEmpty(folder: string): Promise<void> {
  await succeeds(rmdir(folder), ['ENOENT', ...occupied]);
}

async function succeeds(operation: Promise<void>, expectedErrors: readonly string[]): Promise<boolean> {
  try {
    await operation;
    return true;
  } catch (error) {
    if (expectedErrors.includes(errnoOf(error) ?? '')) return false;
    throw error;
  }
}
