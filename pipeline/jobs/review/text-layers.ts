// Loads the text layers of stored meetings, and keeps the most recently used ones in memory.
import { layOut } from '#extractors/layout/lay-out.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { type TextLayer, textLayerOf } from '#pipeline/public/text-layer.ts';
import { transcriptionKey } from '#pipeline/readers/formats/transcriptions/repository.ts';
import { withLineNumbers } from '#pipeline/stages/edits/printed-lines.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState, listedMeetings } from '#pipeline/store/records/repository.ts';
import { baseVersion } from '#pipeline/store/records/versions.ts';

/** One for each of a few concurrent reviewers. */
const maxCachedLayers = 8;

/** The reader resolves to null for a document without a record. */
export function textLayerReader(store: Store): (id: string) => Promise<TextLayer | null> {
  const cache = new Map<string, Promise<TextLayer>>();
  let last = { version: '', transcription: '' };
  return async (id) => {
    const document = await documentState(store, id);
    if (document.record === null) return null;
    const meeting = (await listedMeetings(store, document)).find((listed) => listed.id === id);
    const version = `${id} ${document.record.version}`;
    const known =
      last.version === version
        ? last
        : { version, transcription: transcriptionKey(await readInputs(store, document.fileId)) };
    last = known;
    // Corrections and profiles change the record's version, but not the text.
    const key = JSON.stringify([id, baseVersion(document.record.version), meeting?.range, known.transcription]);
    const layer =
      cache.get(key) ??
      readMeeting(store, id).then(({ pages, range }) =>
        textLayerOf(layOut({ ...pages, pages: pages.pages.map(withLineNumbers) }), range),
      );
    cache.delete(key);
    cache.set(key, layer);
    for (const oldest of [...cache.keys()].slice(0, -maxCachedLayers)) cache.delete(oldest);
    layer.catch(() => cache.delete(key));
    return layer;
  };
}
