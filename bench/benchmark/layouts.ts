// Loads the text and the word boxes of imported files, to which the positions of a key refer.
import type { DatabaseSync } from 'node:sqlite';
import { layOut } from '#extractors/layout/lay-out.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { readFilePages } from '#pipeline/public/meeting-pages.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import type { ListedFile } from './archives.ts';

/** The function takes a file's name, and returns null if no record was made of it. */
export async function layoutReader(
  place: string,
  db: DatabaseSync,
  listed: readonly ListedFile[],
): Promise<(file: string) => Promise<Layout | null>> {
  const store = await openStore(place, { create: false });
  const documents = db.prepare('SELECT name, id FROM documents WHERE version IS NOT NULL').all();
  const ids = new Map(documents.map(({ name, id }) => [String(name).normalize(), String(id)]));
  return async (name) => {
    // A store keeps only one name for identical files.
    const content = listed.find(({ file }) => file === name)?.sha256;
    const [id] = listed.flatMap(({ file, sha256 }) => (sha256 === content && ids.get(file)) || []);
    return id === undefined ? null : layOut(await readFilePages(store, id));
  };
}
