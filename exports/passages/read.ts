// Reads the passages of an exported record from its store.
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { publicDocumentOf } from '#pipeline/public/document.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { readPublicView } from '#pipeline/public/view.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readText, readVersion } from '#pipeline/store/records/repository.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Shown } from '../format.ts';
import { type PassageDocument, passageDocuments } from './passage-document.ts';

/** With `publicStore`, `record` must be the public view. A damaged text costs only the passages outside items. */
export async function readPassages(
  store: Store,
  publicStore: ProtectedStore | undefined,
  { record: shown, version, linked }: Pick<Shown, 'record' | 'version' | 'linked'>,
): Promise<PassageDocument[]> {
  const stored = (await readVersion(store, shown.id, version))?.record;
  // It was just removed, which the change feed reports next.
  if (stored === undefined) return [];
  const view = publicStore && (await readPublicView(publicStore, stored, version));
  if (view?.record === null) return [];
  const bytes = view ? null : await orCorruption(readText(store, stored, version));
  const text = view?.fullText() ?? (bytes instanceof Uint8Array ? Buffer.from(bytes).toString() : '');
  return passageDocuments(
    {
      shown,
      stored,
      text,
      layout: text === '' ? null : await layoutOf(store, shown.id, text),
      released: view ? (publicDocumentOf(stored, view, text)?.text ?? null) : text,
    },
    linked,
  );
}

/** Null if the original cannot be read, or if this release reads it differently. */
async function layoutOf(store: Store, id: string, text: string): Promise<Layout | null> {
  try {
    const layout = layOut((await readMeeting(store, id)).pages);
    return layout.text === text ? layout : null;
  } catch (error) {
    if (error instanceof MinutebookError && error.row.retry !== 'backoff') return null;
    throw error;
  }
}
