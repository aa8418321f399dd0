// Keeps the further names under which the same bytes were delivered. A record has only the first.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { parseStored } from '../objects/json.ts';
import { keys, partsOfKey } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';

const storedName = z.object({ formatVersion: z.literal(1), path: z.string() });

/** `path` is that within the imported folder, or the bare name. True if it is new. */
export async function storeOtherName(store: Store, fileId: string, path: string): Promise<boolean> {
  const content: z.infer<typeof storedName> = { formatVersion: 1, path };
  const key = `${keys.otherNames(fileId)}${hash('sha256', path).slice(0, 16)}.json`;
  return (await store.putIfAbsent(key, Buffer.from(`${JSON.stringify(content)}\n`))) === 'written';
}

/** The keys of the names by the id of their file: of all files, or of the given ones. */
export async function listOtherNames(store: Store, fileIds?: Iterable<string>): Promise<Map<string, string[]>> {
  const found: string[] = [];
  for (const prefix of fileIds ? Array.from(fileIds, keys.otherNames) : ['names/'])
    for await (const { key } of store.list(prefix)) found.push(key);
  return Map.groupBy(found, (key) => partsOfKey(key)?.id ?? '');
}

/** A damaged one is left out. What it has withheld stays withheld, because that is stored as a correction. */
export async function readOtherNames(store: Store, nameKeys: readonly string[] = []): Promise<string[]> {
  const names = await Array.fromAsync(nameKeys, (key) =>
    orCorruption(store.get(key).then((bytes) => bytes && parseStored(storedName, bytes, key))),
  );
  return names.flatMap((name) => (name === null || name instanceof Error ? [] : name.path));
}
