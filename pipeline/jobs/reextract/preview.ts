// A temporary store in which documents are re-extracted without changing their current records.

import { mkdtemp, rm } from 'node:fs/promises';
import { withSeenWords } from '#pipeline/stages/earlier/clearances.ts';
import { lastRevision, readRevision } from '#pipeline/stages/profiles/repository.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { openFolderStore } from '#pipeline/store/objects/folder.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { inputKey } from '#pipeline/store/records/damage.ts';
import { appendPin, parseHistory, readHistory } from '#pipeline/store/records/history.ts';
import { deleteFile } from '#pipeline/store/records/removal.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import { temporaryPrefix } from '#pipeline/system/temporary-folders.ts';

/** The caller must close it. */
export interface Preview {
  /** Address of its store. */
  readonly place: string;
  readonly store: Store;
  /** Copies a document's PDF, profile pin, inputs, transcriptions, cached pages and cached OCR from the real store. */
  fetch(id: string): Promise<void>;
  /** Copies new cache entries to the real store, unless it is read-only, and deletes the document here. */
  release(id: string): Promise<void>;
  close(): Promise<void>;
}

/** Caches stay valid whether or not the new records are kept. */
const cacheFolders = ['pages', 'ocr'] as const;

export async function openPreview(store: Store): Promise<Preview> {
  const place = await mkdtemp(temporaryPrefix('minutebook-reextract-'));
  const preview = await openFolderStore(place, { create: true });
  const close = (): Promise<void> => rm(place, { recursive: true, force: true });
  try {
    await copyProfiles(store, preview);
    for await (const { key } of store.list('masks/')) await copy(store, preview, key);
  } catch (error) {
    await close();
    throw error;
  }
  return {
    place,
    store: preview,
    async fetch(id) {
      await copy(store, preview, keys.original(id));
      const { pin } = await readHistory(store, id);
      if (pin !== null) await appendPin(preview, { id, history: parseHistory([]) }, pin.kind, pin.profile);
      await copyCompletedClearances(store, preview, id);
      for (const prefix of [keys.inputs(id), keys.transcriptions(id)])
        for await (const { key } of store.list(prefix)) await copy(store, preview, key);
      for (const folder of cacheFolders)
        for await (const { key } of store.list(`${folder}/${id}/`)) await copy(store, preview, key);
    },
    async release(id) {
      for (const folder of cacheFolders)
        for await (const { key } of preview.list(`${folder}/${id}/`))
          await copy(preview, store, key).catch((error: unknown) => {
            if (!isReadOnly(error)) throw error;
          });
      await deleteFile(preview, id);
    },
    close,
  };
}

async function copyProfiles(from: Store, to: Store): Promise<void> {
  const revision = await lastRevision(from);
  await copy(from, to, keys.profileRevision(revision));
  for (const { hash } of await readRevision(from, revision)) await copy(from, to, keys.profile(hash));
}

/** The words that an earlier release's clearance covers come from old records, which a preview lacks. */
async function copyCompletedClearances(from: Store, to: Store, id: string): Promise<void> {
  const inputs = await readInputs(from, id).catch((error: unknown) => {
    // The extraction of this document reports it, and the others go on.
    if (error instanceof MinutebookError && ['store_corrupt', 'upgrade_required'].includes(error.code)) return [];
    throw error;
  });
  for (const [index, { number, ...input }] of (await withSeenWords(from, id, inputs)).entries())
    if (input.data !== inputs[index]?.data)
      await to.putIfAbsent(inputKey(id, number), Buffer.from(`${JSON.stringify(input)}\n`));
}

/** Skips objects that already exist. */
async function copy(from: Store, to: Store, key: string): Promise<void> {
  const pieces = (await to.stat(key)) === null ? await from.open(key) : null;
  if (pieces !== null) await to.putIfAbsent(key, pieces);
}
