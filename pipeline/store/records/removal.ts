// Finds and deletes the objects that belong to a file.

import { documentFolders, keys } from '../objects/keys.ts';
import type { Store, StoredObject } from '../objects/store.ts';
import { readHistory } from './history.ts';

/** The current keys come first, and then the original, so that no worker starts on it. Its history comes last, because it names the meetings. */
export async function objectsOfFile(store: Store, fileId: string): Promise<StoredObject[]> {
  const { meetingIds } = await readHistory(store, fileId);
  const folders = documentFolders.filter((folder) => folder !== 'history');
  const prefixes = [...folders, 'history'].flatMap((folder) => [
    ...meetingIds.map((id) => `${folder}/${id}/`),
    `${folder}/${fileId}`,
    // iCloud's placeholder for the original.
    ...(folder === 'originals' ? [`${folder}/.${fileId}`] : []),
  ]);
  const objects = (await Array.fromAsync([fileId, ...meetingIds], (id) => store.stat(keys.current(id)))).filter(
    (object) => object !== null,
  );
  for (const prefix of prefixes.flatMap((live) => [`quarantine/${live}`, live]))
    for await (const object of store.list(prefix, { strays: true })) objects.push(object);
  return objects;
}

export async function deleteFile(store: Store, fileId: string): Promise<void> {
  const { meetingIds } = await readHistory(store, fileId);
  for (const { key } of await objectsOfFile(store, fileId)) await store.delete(key);
  // An import or a job may have written them again meanwhile.
  for (const id of [fileId, ...meetingIds]) await store.delete(keys.current(id));
}

/** For a job that ran or waited while its file was removed: deletes what it wrote. True if that was the case. */
export async function discardIfRemoved(store: Store, fileId: string): Promise<boolean> {
  if ((await store.stat(keys.removed(fileId))) === null || (await store.stat(keys.original(fileId)))) return false;
  await deleteFile(store, fileId);
  return true;
}
