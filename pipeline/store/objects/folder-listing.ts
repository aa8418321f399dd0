// Folders of a store into its objects, in the order of their keys.

import { lstatSync, readdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isHidden, isPlaceholder, isSystemFile } from '../../local-paths.ts';
import { errnoOf, storeFault } from '../../system-errors.ts';
import { checkKey, isKey, type KeyOptions } from './keys.ts';
import { statUnlinked } from './links.ts';
import type { StoredObject } from './store.ts';

/** Walks folders in the order of keys. Hidden and system files are not objects; links are not followed. */
export async function* listed(place: string, prefix: string, options?: KeyOptions): AsyncIterable<StoredObject> {
  const start = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  if (start !== '') checkKey(`${start}x`);
  try {
    for await (const object of walk(place, start, prefix))
      if (!object.key.includes('/') || isKey(object.key, options)) yield object;
  } catch (error) {
    throw storeFault(error, `Listing ${place}`);
  }
}

/** Entries of a top-level folder that are read concurrently. Each is one document, with a few files. */
const concurrentEntries = 32;

/**
 * On a local disk, a blocking call takes a fraction of the CPU time of one through the thread pool. A batch of
 * entries is read so if the one before it took at most this long, which it does not on a network drive.
 */
const maxBlockingMilliseconds = 50;

async function* walk(place: string, folderKey: string, prefix: string): AsyncIterable<StoredObject> {
  const keysIn = async (folder: string, blocks: boolean): Promise<string[]> =>
    (await entriesOf(path.join(place, folder), blocks))
      .map((entry) => folder + entry)
      .filter((key) => key.startsWith(prefix) || (key.endsWith('/') && prefix.startsWith(key)));
  const objectsAt = async (key: string, blocks: boolean): Promise<StoredObject[]> => {
    if (key.endsWith('/'))
      return (await Promise.all((await keysIn(key, blocks)).map((inner) => objectsAt(inner, blocks)))).flat();
    const file = path.join(place, key);
    const known = blocks ? lstatSync(file, { throwIfNoEntry: false }) : undefined;
    const stats = known?.isFile() ? known : await statUnlinked(file);
    return stats === null ? [] : [{ key, size: stats.size }];
  };
  const keys = await keysIn(folderKey, false);
  let isQuick = false;
  for (let start = 0; start < keys.length; start += concurrentEntries) {
    const started = performance.now();
    const blocks = isQuick;
    const objects = await Promise.all(
      keys.slice(start, start + concurrentEntries).map((key) => objectsAt(key, blocks)),
    );
    isQuick = performance.now() - started <= maxBlockingMilliseconds;
    if (blocks) await setImmediate();
    yield* objects.flat();
  }
}

/** Names of files and folders (those with a `/` behind) in key order; none if the folder is missing. */
async function entriesOf(folder: string, blocks: boolean): Promise<string[]> {
  try {
    const entries = await (blocks ? readdirSync : readdir)(folder, { withFileTypes: true });
    return entries
      .filter(({ name }) => (!isHidden(name) || isPlaceholder(name)) && !isSystemFile(name))
      .filter((entry) => entry.isFile() || entry.isDirectory())
      .map((entry) => (entry.isDirectory() ? `${entry.name}/` : entry.name))
      .sort();
  } catch (error) {
    if (errnoOf(error) === 'ENOENT') return [];
    throw error;
  }
}
