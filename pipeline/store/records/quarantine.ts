// Moves damaged objects to `quarantine/`, which frees their keys without discarding their bytes.
import { randomBytes } from 'node:crypto';
import { isCorruption, orCorruption } from '#pipeline/system/system-errors.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import type { RecordRef } from './current.ts';

export async function quarantine(store: Store, key: string): Promise<void> {
  if ((await store.stat(key)) === null) return;
  // A stray file may have a name that is no valid key.
  const name = key.replaceAll(/[^\w./-]|(?<=\/)[._-]/g, 'x');
  await store.putIfAbsent(`quarantine/${name}.${randomBytes(4).toString('hex')}`, unverifiedChunks(store, key));
  await store.delete(key);
}

/** The text goes first: if this is interrupted, the record is still there to be found damaged. */
export async function quarantineRecord(store: Store, { id, version, key }: RecordRef): Promise<void> {
  await quarantine(store, keys.text(id, version));
  await quarantine(store, key);
}

/** The longest text that is left of a document, also in quarantine. Nothing confirms that it is intact. */
export async function survivingText(store: Store, id: string): Promise<string> {
  const listings = ['', 'quarantine/'].map((folder) => Array.fromAsync(store.list(`${folder}text/${id}/`)));
  const [longest] = (await Promise.all(listings)).flat().sort((a, b) => b.size - a.size);
  const bytes = longest && (await orCorruption(store.get(longest.key)));
  return bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : '';
}

/** Stores report a checksum mismatch after the last chunk. An object that yields nothing is left where it is. */
async function* unverifiedChunks(store: Store, key: string): AsyncIterable<Uint8Array> {
  let size = 0;
  try {
    for await (const chunk of (await store.open(key)) ?? []) {
      size += chunk.length;
      yield chunk;
    }
  } catch (error) {
    if (!isCorruption(error) || size !== (await store.stat(key))?.size) throw error;
  }
}
