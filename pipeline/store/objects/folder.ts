// The folder store. Each object is written under a temporary name, flushed, and then published atomically.

import { constants, readFileSync } from 'node:fs';
import { mkdir, open, readdir, readFile, rm } from 'node:fs/promises';
import path from 'node:path';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { ensureFolder } from '#pipeline/system/local-paths.ts';
import { errnoOf, storeFault } from '#pipeline/system/system-errors.ts';
import { checkBytes, checkedPieces, checksumOfKey } from './checked-pieces.ts';
import { listed } from './folder-listing.ts';
import { type Incoming, openIncoming } from './incoming.ts';
import { checkKey, type KeyOptions } from './keys.ts';
import { linkRefused, statUnlinked } from './links.ts';
import { publishIfAbsent, publishOver } from './publish.ts';
import { quickCall } from './quick-calls.ts';
import { blankLines } from './redaction.ts';
import type { Body, ByteRange, Store, StoredObject } from './store.ts';

/** How file systems that cannot flush a folder (some SMB and FUSE mounts) say so. */
const noFolderFlush = new Set(['EINVAL', 'ENOTSUP', 'ENOSYS']);

/**
 * Opens the store in the folder `root`, making the folder if `create` says so.
 *
 * Throws `bad_args` when there is no such folder, `store_unavailable` when it cannot be used.
 */
export async function openFolderStore(root: string, options: { create: boolean }): Promise<Store> {
  const place = path.resolve(root);
  await makeRoot(place, options.create);
  const incoming = await openIncoming(place);
  const fileOf = (key: string, options: KeyOptions = { strays: true }): string => {
    checkKey(key, options);
    return path.join(place, ...key.split('/'));
  };
  const attempt = async <T>(what: string, work: () => Promise<T>): Promise<T> => {
    try {
      return await work();
    } catch (error) {
      throw storeFault(error, `${what} in the store ${place}`);
    }
  };
  return {
    place,
    putIfAbsent: (key, body) => attempt(`Writing ${key}`, () => writeOnce(place, fileOf(key, {}), key, body, incoming)),
    replace: (key, bytes) => attempt(`Writing ${key}`, () => writeOver(place, fileOf(key, {}), bytes, incoming)),
    get: (key) => attempt(`Reading ${key}`, () => readWhole(place, fileOf(key), key)),
    open: (key, range) => attempt(`Reading ${key}`, () => openPieces(place, fileOf(key), key, range)),
    stat: (key) => attempt(`Looking up ${key}`, () => sizeOf(fileOf(key), key)),
    list: (prefix, options) => listed(place, prefix, options),
    delete: (key) => attempt(`Deleting ${key}`, () => rm(fileOf(key), { force: true })),
    append: (key, bytes) => attempt(`Writing ${key}`, () => appendTo(place, fileOf(key, {}), bytes)),
    redact: (key, text) => attempt(`Writing ${key}`, () => redactInPlace(place, fileOf(key), key, text)),
    filePath: fileOf,
  };
}

async function makeRoot(place: string, create: boolean): Promise<void> {
  try {
    if (create) ensureFolder(place);
    else await readdir(place);
  } catch (error) {
    if (!create && errnoOf(error) === 'ENOENT')
      throw new MinutebookError(
        'bad_args',
        `There is no store at ${place}. \`minutebook import FOLDER --store ${place}\` creates one.`,
      );
    throw storeFault(error, `Opening the store ${place}`);
  }
}

async function writeOnce(
  place: string,
  file: string,
  key: string,
  body: Body,
  incoming: Incoming,
): Promise<'written' | 'present'> {
  if (await statUnlinked(file)) return 'present';
  await makeFolders(place, path.dirname(file));
  const temporary = await incoming.write(body);
  try {
    if (!(await publishIfAbsent(temporary, file, key))) return 'present';
    await flushFolder(path.dirname(file));
    return 'written';
  } finally {
    await rm(temporary, { force: true });
  }
}

async function writeOver(place: string, file: string, bytes: Uint8Array, incoming: Incoming): Promise<void> {
  await makeFolders(place, path.dirname(file));
  const temporary = await incoming.write(bytes);
  await publishOver(temporary, file).finally(() => rm(temporary, { force: true }));
  await flushFolder(path.dirname(file));
}

/** Makes the folders between the store and a file, flushing each new name; refuses to walk through symbolic links. */
async function makeFolders(place: string, folder: string): Promise<void> {
  const parent = path.dirname(folder);
  if (folder === place) return;
  await makeFolders(place, parent);
  try {
    await mkdir(folder);
    await flushFolder(parent);
  } catch (error) {
    if (errnoOf(error) !== 'EEXIST') throw error;
    await statUnlinked(folder);
  }
}

/** Without this, a power cut may forget the name of a file whose bytes are safe. Windows has no such call. */
async function flushFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return;
  const handle = await open(folder, constants.O_RDONLY);
  try {
    await handle.sync();
  } catch (error) {
    if (!noFolderFlush.has(errnoOf(error) ?? '')) throw error;
  } finally {
    await handle.close();
  }
}

const readFlags = constants.O_RDONLY | (constants.O_NOFOLLOW ?? 0);

/** Larger objects are always read through the thread pool. */
const maxQuickBytes = 2 ** 18;

/** Null if there is no such object. `read` must open it with `readFlags`, which follow no link; its folders are checked. */
async function reading<Result>(
  place: string,
  file: string,
  read: (size: number) => Promise<Result>,
): Promise<Result | null> {
  try {
    for (let folder = path.dirname(file); folder !== place; folder = path.dirname(folder)) await statUnlinked(folder);
    const stats = await statUnlinked(file);
    return stats && (await read(stats.size));
  } catch (error) {
    if (errnoOf(error) === 'ENOENT') return null;
    throw errnoOf(error) === 'ELOOP' ? linkRefused(file) : error;
  }
}

async function readWhole(place: string, file: string, key: string): Promise<Uint8Array | null> {
  const pooled = (): Promise<Buffer> => readFile(file, { flag: readFlags });
  const blocking = (): Buffer => readFileSync(file, { flag: readFlags });
  const bytes = await reading(place, file, (size) => (size > maxQuickBytes ? pooled() : quickCall(blocking, pooled)));
  const checksum = checksumOfKey(key);
  return bytes && checksum ? checkBytes(bytes, checksum, key) : bytes;
}

async function openPieces(
  place: string,
  file: string,
  key: string,
  range?: ByteRange,
): Promise<AsyncIterable<Uint8Array> | null> {
  const pieces = await reading(place, file, async () => readPieces(place, file, key, range));
  const checksum = checksumOfKey(key);
  return pieces && checksum && !range ? checkedPieces(pieces, checksum, key) : pieces;
}

/** Holds the file only while it is read. A caller may never start, and Node.js ends a process that drops an open file. */
async function* readPieces(place: string, file: string, key: string, range?: ByteRange): AsyncIterable<Uint8Array> {
  try {
    await using handle = await reading(place, file, () => open(file, readFlags));
    if (handle === null) throw new MinutebookError('conflict', `${key} was deleted meanwhile. Try again.`);
    yield* handle.createReadStream(range);
  } catch (error) {
    throw storeFault(error, `Reading ${key} in the store ${place}`);
  }
}

async function appendTo(place: string, file: string, bytes: Uint8Array): Promise<void> {
  await makeFolders(place, path.dirname(file));
  const flags = constants.O_APPEND | constants.O_CREAT | constants.O_WRONLY | (constants.O_NOFOLLOW ?? 0);
  const handle = await open(file, flags);
  try {
    await handle.writeFile(bytes);
  } finally {
    await handle.close();
  }
}

async function redactInPlace(place: string, file: string, key: string, text: string): Promise<void> {
  const blanked = blankLines((await readWhole(place, file, key)) ?? new Uint8Array(), text);
  if (blanked === null) return;
  await using handle = await open(file, constants.O_WRONLY | (constants.O_NOFOLLOW ?? 0));
  await handle.writeFile(blanked);
  await handle.sync();
}

async function sizeOf(file: string, key: string): Promise<StoredObject | null> {
  const stats = await statUnlinked(file);
  return stats && { key, size: stats.size };
}
