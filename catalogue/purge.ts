// Updates a catalogue so that deleted rows leave no trace in its file.
import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { catalogueFault } from './faults.ts';
import { statusOfFile } from './file-status.ts';
import { isDefaultCatalogue, publicCatalogueFile } from './location.ts';
import { removeLeftovers } from './new-file.ts';
import { nothingChecked } from './protection/boundary.ts';
import { compactCatalogue, updateCatalogue } from './update.ts';

/** Covers the public catalogue too. A catalogue that does not exist is not built. */
export async function purgeCatalogue(store: Store, fullCatalogue: string, removed: readonly string[]): Promise<void> {
  for (const file of [fullCatalogue, publicCatalogueFile(fullCatalogue)]) {
    try {
      await removeLeftovers(file);
      const status = await statusOfFile(file);
      if (status !== 'catalogue' && !(status === 'unknown' && isDefaultCatalogue(store, file))) continue;
      const options = { store, file, ...(file !== fullCatalogue && { public: nothingChecked, only: removed }) };
      await updateCatalogue(options);
      await compactCatalogue(options);
    } catch (error) {
      throw catalogueFault(error, file);
    }
  }
}

/** The names of the other catalogues in the store's folder, such as conflict copies. No removal reaches them. */
export async function catalogueCopies(store: Store, named: string | undefined): Promise<string[]> {
  if (store.filePath(keys.run('any')) === null) return [];
  const purged = named ? [path.resolve(named), publicCatalogueFile(path.resolve(named))] : [];
  const copies: string[] = [];
  for (const entry of await readdir(store.place, { withFileTypes: true })) {
    const { name } = entry;
    const file = path.join(store.place, name);
    const isOwn = /^catalogue(?:\.public|\.site-\w{1,64})?\.sqlite(?:\.\d{1,10}\.part)?(?:-journal|-wal|-shm)?$/.test(
      name,
    );
    if (!entry.isFile() || isOwn || purged.some((own) => file === own || file === `${own}-journal`)) continue;
    if (/catalogue.{0,200}\.sqlite/i.test(name) || (await statusOfFile(file).catch(() => null)) === 'catalogue')
      copies.push(name);
  }
  return copies.sort();
}
