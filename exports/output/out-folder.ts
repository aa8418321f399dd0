// Files of an export into a folder that a user named: all of them at once when the last is written, or none.

import { randomBytes } from 'node:crypto';
import { closeSync, lstatSync, mkdirSync, openSync, renameSync } from 'node:fs';
import { mkdir, readdir, rename, rm, rmdir, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { statUnlinked } from '#pipeline/store/objects/links.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ensureFolder, isSystemFile } from '#pipeline/system/local-paths.ts';
import { errnoOf, outputFault } from '#pipeline/system/system-errors.ts';
import { isRunning } from '#pipeline/system/temporary-folders.ts';
import type { Audience } from './destination.ts';
import { addedFiles, checkAudience, manifestName, readEarlierExport } from './earlier-export.ts';
import { openTextFile, type TextFile } from './text-file.ts';

export const manifestText = (manifest: object): string => `${JSON.stringify(manifest, null, 2)}\n`;

export interface OutFolder {
  /** Opens a file below the folder, with `/` between folders. Names are made of ids and our own words. */
  file(relative: string): Promise<TextFile>;
  /** The path of such a file, for writers of their own; it is theirs to close. */
  filePath(relative: string): Promise<string>;
  /** Says how to close something if the export comes to nothing. */
  onDiscard(close: () => Promise<void>): void;
  /** Writes a small file whole. */
  put(relative: string, content: string): Promise<void>;
  /** Gives the folder its name, in the place of an earlier export. The files that a user added to that stay. */
  commit(manifest: object): Promise<void>;
  /** Closes what is open and removes what was written. */
  discard(): Promise<void>;
}

/**
 * Begins an export to the folder `place`. Throws `bad_args` if something else than an earlier export is there or
 * that one shows less, `store_unavailable` or `disk_full` when it cannot be written.
 */
export async function openOutFolder(place: string, audience: Audience): Promise<OutFolder> {
  const target = path.resolve(place);
  return attempt(`Writing ${target}`, async () => {
    await demandReplaceable(target);
    ensureFolder(path.dirname(target));
    await sweep(target);
    checkAudience(target, audience);
    const temporary = besides(target, 'part');
    ownFolders.add(temporary);
    const folder = outFolder(target, temporary);
    try {
      // `commit` needs this file, so it fails if the folder was removed and only partly written again.
      await folder.put(manifestName, '');
    } catch (error) {
      await folder.discard();
      throw error;
    }
    return folder;
  });
}

function outFolder(target: string, temporary: string): OutFolder {
  const made = new Set<string>();
  const open: (() => Promise<void>)[] = [];
  const filePath = async (relative: string): Promise<string> => {
    const file = path.join(temporary, ...relative.split('/'));
    const folder = path.dirname(file);
    if (!made.has(folder)) await mkdir(folder, { recursive: true });
    made.add(folder);
    return file;
  };
  const put = async (relative: string, content: string): Promise<void> =>
    writeFile(await filePath(relative), content, { flag: 'wx', flush: true });
  return {
    filePath,
    onDiscard: (close) => void open.push(close),
    put,
    async file(relative) {
      const file = await openTextFile(await filePath(relative));
      open.push(file.abandon);
      return file;
    },
    async commit(manifest) {
      await attempt(`Writing ${target}`, async () => {
        await writeFile(path.join(temporary, manifestName), manifestText(manifest), { flag: 'r+', flush: true });
        await replace(target, temporary);
        ownFolders.delete(temporary);
      });
    },
    async discard() {
      ownFolders.delete(temporary);
      for (const close of open) await close();
      await rm(temporary, { recursive: true, force: true });
    },
  };
}

/**
 * Node.js cannot exchange two folders in one step. The renames follow each other without yielding, and if the process
 * is killed between them, the next export restores the earlier folder before it does anything else.
 */
async function replace(target: string, temporary: string): Promise<void> {
  await demandReplaceable(target);
  if ((await statUnlinked(target)) === null) return rename(temporary, target);
  if (process.platform === 'win32') await demandClosed(target);
  const added = addedFiles(target, temporary);
  const taken = added.find((name) => lstatSync(path.join(temporary, name), { throwIfNoEntry: false }));
  if (taken !== undefined)
    throw new MinutebookError(
      'bad_args',
      `${path.join(target, taken)} is in the way, and the earlier export did not write it. Move it, or choose another folder.`,
    );
  const old = besides(target, 'old');
  renameSync(target, old);
  try {
    renameSync(temporary, target);
  } catch (error) {
    renameSync(old, target);
    throw error;
  }
  moveFiles(added, old, target);
  // The export is complete. The next one removes what is left.
  await remove(target, old).catch(() => undefined);
}

/** Throws rather than overwrite a file, so that the folder `from` is kept. */
function moveFiles(names: readonly string[], from: string, to: string): void {
  for (const name of names) {
    const [source, file] = [path.join(from, name), path.join(to, name)];
    if (lstatSync(file, { throwIfNoEntry: false }))
      throw new MinutebookError('conflict', `Your file ${source} cannot be moved back, because ${file} exists.`);
    mkdirSync(path.dirname(file), { recursive: true });
    renameSync(source, file);
  }
}

/** Windows can neither move nor delete a folder while another program has one of its files open. */
async function demandClosed(folder: string): Promise<void> {
  for (const name of await readdir(folder, { recursive: true })) {
    const file = path.join(folder, name);
    try {
      closeSync(openSync(file, 'r+'));
    } catch (cause) {
      if (errnoOf(cause) !== 'EBUSY') continue;
      const advice = 'Close it and run the command again. The earlier export is unchanged.';
      throw new MinutebookError('store_unavailable', `${file} is open in another program.`, { cause, advice });
    }
  }
}

/** Renames the folder first, so that one whose name ends in `.old` is always complete. A user's files in that are kept. */
async function remove(target: string, folder: string): Promise<void> {
  const removed = besides(target, 'part');
  try {
    if (folder.endsWith('.old')) moveFiles(addedFiles(folder, target), folder, target);
    await rename(folder, removed);
  } catch (error) {
    // Another export removed it first.
    if (errnoOf(error) !== 'ENOENT') throw error;
  }
  await rm(removed, { recursive: true, force: true });
}

async function demandReplaceable(target: string): Promise<void> {
  const stats = await statUnlinked(target);
  if (stats === null) return;
  if (!stats.isDirectory())
    throw new MinutebookError('bad_args', `${target} is a file; choose a folder for the export.`);
  const names = await readdir(target);
  if (names.every(isSystemFile) || readEarlierExport(target)) return;
  throw new MinutebookError(
    'bad_args',
    `${target} contains files that are not an export; choose a new or empty folder.`,
  );
}

/** A hidden name beside the folder: on the same disk, so that renaming is all that is left to do. */
function besides(target: string, ending: 'part' | 'old'): string {
  const name = `.${path.basename(target)}.${process.pid}.${randomBytes(4).toString('hex')}.${ending}`;
  return path.join(path.dirname(target), name);
}

/** Milliseconds after which a hidden folder counts as abandoned, because its process id may have been reused. */
const leftOverAfter = 24 * 60 * 60 * 1000;

/** The hidden folders that this process is writing. */
const ownFolders = new Set<string>();

/** Cleans up after killed exports to the same folder. If one had set the earlier export aside, that is restored. */
async function sweep(target: string): Promise<void> {
  const parent = path.dirname(target);
  for (const name of await readdir(parent)) {
    const [, base, pid, ending] = /^\.(.{1,255})\.(\d{1,10})\.[0-9a-f]{8}\.(part|old)$/su.exec(name) ?? [];
    if (base !== path.basename(target)) continue;
    const left = path.join(parent, name);
    if (ending === 'old' && (await isVacant(target))) {
      await rmdir(target).catch(() => undefined);
      await rename(left, target);
    } else if (await isAbandoned(left, Number(pid))) await remove(target, left).catch(() => undefined);
  }
}

async function isVacant(target: string): Promise<boolean> {
  return (await statUnlinked(target)) === null || (await readdir(target)).length === 0;
}

async function isAbandoned(folder: string, pid: number): Promise<boolean> {
  // In a container, every run gets the same process id.
  if (pid === process.pid) return !ownFolders.has(folder);
  return !isRunning(pid) || (await ageOf(folder)) > leftOverAfter;
}

async function ageOf(folder: string): Promise<number> {
  return Date.now() - (await stat(folder)).mtimeMs;
}

async function attempt<T>(what: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw outputFault(error, what);
  }
}
