// Notes the name of a file whose bytes the store already has, because minutes may list it under that one.
import { noteEdit } from '#pipeline/store/edits/recent.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import type { Original } from '#pipeline/store/originals/original.ts';
import { storeOtherName } from '#pipeline/store/originals/other-names.ts';
import { readStoredPath } from '#pipeline/store/originals/stored-path.ts';
import { documentState, readRecord } from '#pipeline/store/records/repository.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';

/** `isCopy` says that the bytes came before, although they may have no record yet. It will then get the name `queued`. */
export async function keepOtherName(store: Store, original: Original, isCopy: boolean, queued?: string): Promise<void> {
  const { sha256: id, name, relative: path = name } = original;
  const { record } = await documentState(store, id);
  if (record === null && !isCopy) return;
  const stored = await readStoredPath(store, id);
  const loaded = stored === null ? await orCorruption(readRecord(store, record)) : null;
  const first = stored ?? (loaded instanceof Error ? undefined : loaded?.record.file.name) ?? queued;
  // That name says all that this one does.
  if (first !== undefined && `/${first}`.endsWith(`/${path}`)) return;
  if (await storeOtherName(store, id, path)) await noteEdit(store, id);
}
