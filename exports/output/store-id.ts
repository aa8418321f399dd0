// The id by which a folder knows the store that writes it. A copy of a store has the same one, wherever it is moved.
import { randomUUID } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { knowsAny } from '#pipeline/store/records/known-ids.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';

const key = 'addresses/store.json';
const stored = z.object({ id: z.string() });

/** The first output in a folder gives it. Undefined for a read-only store without one. */
export async function storeIdOf(store: Store): Promise<string | undefined> {
  const known = await store.get(key);
  if (known) return parseStored(stored, known, key).id;
  const id = randomUUID();
  try {
    const isFirst = (await store.putIfAbsent(key, Buffer.from(`${JSON.stringify({ id })}\n`))) === 'written';
    return isFirst ? id : await storeIdOf(store);
  } catch (error) {
    if (isReadOnly(error)) return undefined;
    throw error;
  }
}

/** As many as the paths of a website have. */
const idDigits = 16;

/** An output that names no `writer` is that of a store that has, or has removed, one of its documents. */
export async function isWrittenBy(store: Store, writer: string | undefined, ids: readonly string[]): Promise<boolean> {
  if (writer !== undefined) return writer === (await storeIdOf(store));
  if (ids.length === 0) return true;
  return knowsAny(
    store,
    ids.map((id) => id.slice(0, idDigits)),
  );
}

export const ofAnotherStore = (folder: string, holds: string): MinutebookError =>
  new MinutebookError(
    'bad_args',
    `${folder} holds the ${holds} of another store. Check --store, choose another --out, or delete the folder.`,
  );
