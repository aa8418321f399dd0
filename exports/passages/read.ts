// Reads the passages of an exported record from its store.
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { Content } from '../entries/entries.ts';
import type { Shown } from '../format.ts';
import { type PassageDocument, passageDocuments } from './passage-document.ts';

/** A damaged text costs only the passages outside items. */
export async function readPassages(
  store: Store,
  { record: shown, stored, linked, ...content }: Content & Pick<Shown, 'linked'>,
): Promise<PassageDocument[]> {
  const text = (await content.fullText()) ?? '';
  const layout = text === '' ? null : await layoutOf(store, shown.id, text);
  return passageDocuments({ shown, stored, text, layout, released: await content.text() }, linked);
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
