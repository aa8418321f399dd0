// Folders of a store into its objects, in the order of their keys.

import { readdirSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { isHidden, isPlaceholder, isSystemFile } from '#pipeline/system/local-paths.ts';
import { errnoOf, storeFault } from '#pipeline/system/system-errors.ts';
import { checkKey, isKey, type KeyOptions } from './keys.ts';
import { statUnlinked } from './links.ts';
import { quickCall } from './quick-calls.ts';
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

async function* walk(place: string, folderKey: string, prefix: string): AsyncIterable<StoredObject> {
  const keysIn = async (folder: string): Promise<string[]> =>
    (await entriesOf(path.join(place, folder)))
      .map((entry) => folder + entry)
      .filter((key) => key.startsWith(prefix) || (key.endsWith('/') && prefix.startsWith(key)));
  const objectsAt = async (key: string): Promise<StoredObject[]> => {
    if (key.endsWith('/')) return (await Promise.all((await keysIn(key)).map(objectsAt))).flat();
    const stats = await statUnlinked(path.join(place, key));
    return stats === null ? [] : [{ key, size: stats.size }];
  };
  const keys = await keysIn(folderKey);
  for (let start = 0; start < keys.length; start += concurrentEntries)
    yield* (await Promise.all(keys.slice(start, start + concurrentEntries).map(objectsAt))).flat();
}

/** Names of files and folders (those with a `/` behind) in key order; none if the folder is missing. */
async function entriesOf(folder: string): Promise<string[]> {
  try {
    const options = { withFileTypes: true } as const;
    const entries = await quickCall(
      () => readdirSync(folder, options),
      () => readdir(folder, options),
    );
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
