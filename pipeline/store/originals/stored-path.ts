// Stores the relative path that a file was first imported from, so that every later record of it has the same one.
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { parseStored } from '../objects/json.ts';
import { keys } from '../objects/keys.ts';
import type { Store } from '../objects/store.ts';
import { newNameIn } from './new-name.ts';
import type { Original } from './original.ts';

const storedPath = z.object({ formatVersion: z.literal(1), path: z.string() });

export async function storePath(store: Store, { sha256, relative }: Original): Promise<void> {
  if (relative === undefined) return;
  const content: z.infer<typeof storedPath> = { formatVersion: 1, path: relative };
  await store.putIfAbsent(keys.sourcePath(sha256), Buffer.from(`${JSON.stringify(content)}\n`));
}

/** The path is only a label, so a damaged one does not fail the document. */
export async function readStoredPath(store: Store, fileId: string): Promise<string | null> {
  const key = keys.sourcePath(fileId);
  const stored = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(storedPath, bytes, key)));
  return stored === null || stored instanceof Error ? null : stored.path;
}

/** `inputs` are those of the file, which may give it a new name. */
export async function withStoredPath(
  store: Store,
  original: Original,
  inputs: readonly DocumentInput[],
): Promise<Original> {
  const renamed = newNameIn(inputs);
  if (renamed !== null) {
    const { relative: _, ...rest } = original;
    return { ...rest, name: renamed.split('/').at(-1) ?? renamed, ...(renamed.includes('/') && { relative: renamed }) };
  }
  const relative = await readStoredPath(store, original.sha256);
  return relative === null ? original : { ...original, relative };
}
