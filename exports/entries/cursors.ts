// The cursor of an export: that of the change feed, and the name of the digests that the export has left its reader with.
import type { Store } from '#pipeline/store/objects/store.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';
import { numberOf } from '../changes/feed.ts';
import { type Digests, nameOf, readDigests, saveDigests, withFeedAfter } from './digests.ts';

const folder = 'changes/digests/';

/** The export after a cursor whose list is gone has every document. */
const keptLists = 50;

const prefixOf = (number: number): string => `${folder}${String(number).padStart(12, '0')}-`;

/** `head` is the cursor of the change feed. */
export async function saveCursor(store: Store, head: string, digests: Digests): Promise<string> {
  if (head === '0') return head;
  const name = await saveDigests(store, prefixOf(numberOf(head, head)), digests);
  for (const { key } of (await Array.fromAsync(store.list(folder))).slice(0, -keptLists))
    if (!key.includes(name)) await store.delete(key).catch(ignoreReadOnly);
  return `${head}-${name}`;
}

const publicMark = '-public';

export const asPublicCursor = (cursor: string): string => (cursor === '0' ? cursor : cursor + publicMark);

/** Its reader holds public documents, and must hear of their withdrawal even if none is left. */
export const isPublicCursor = (cursor: string): boolean => cursor.endsWith(publicMark);

/** What the reader of the export with this cursor may have. Throws `bad_args` for a cursor of another store. */
export async function heldAt(store: Store, cursor: string, head: string, now: Digests): Promise<Digests> {
  const [number, name] = [numberOf(cursor, head), cursor.replace(publicMark, '').split('-')[2]];
  const known = name === nameOf(now) ? now : name && (await readDigests(store, prefixOf(number), name));
  // The reader may also have loaded a later export.
  return known ? withFeedAfter(store, number, known) : withFeedAfter(store);
}
