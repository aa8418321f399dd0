// Finds the documents and edits in which the catalogue differs from its store.

import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { type Inputs, inventoryOf } from './inventory.ts';
import { type LinkEdit, readEdits } from './links/edits/repository.ts';
import { readVersions, type StoredVersions } from './versions/repository.ts';

export interface Changes {
  readonly added: readonly Inputs[];
  readonly changed: readonly Inputs[];
  readonly removed: readonly string[];
  readonly unchanged: number;
  readonly edits: readonly LinkEdit[];
  readonly versions?: StoredVersions | undefined;
  /** Of the edits, the versions and, in the public catalogue, of the filing that it takes from the full one. */
  readonly editsDigest: string;
  readonly editsChanged: boolean;
}

/** What a catalogue is built from. */
export interface Sources {
  readonly inventory: ReadonlyMap<string, Inputs>;
  readonly edits: readonly LinkEdit[];
  /** The public catalogue has only the last of each list. */
  readonly versions?: StoredVersions;
  /** Of the filing that the public catalogue takes from the full one. */
  readonly filingsDigest?: string;
}

export async function sourcesOf(store: Store, only?: readonly string[], checked?: Checked): Promise<Sources> {
  const inventory = await inventoryOf(store, only, checked);
  if (checked === undefined) return { inventory, edits: await readEdits(store), versions: await readVersions(store) };
  // These load the linking of bodies, which a search in the full catalogue does not need.
  const { readPublicEdits } = await import('./protection/typed-text.ts');
  const { digestOfFilings } = await import('./links/bodies/public.ts');
  const { edits } = await readPublicEdits({ ...store, checked });
  return { inventory, edits, filingsDigest: digestOfFilings(checked) };
}

/** Compares the catalogue with the store's inventory. With `only`, the inventory covers just the files of those ids. */
export function changesFor(
  db: DatabaseSync,
  { inventory, edits, versions, filingsDigest = '' }: Sources,
  only?: readonly string[],
): Changes {
  const where = `WHERE document IN (SELECT id FROM documents WHERE file_id IN
    (SELECT file_id FROM documents WHERE id IN (SELECT value FROM json_each(?))))`;
  const rows = db
    .prepare(`SELECT document, fingerprint FROM document_inputs ${only ? where : ''} ORDER BY document`)
    .all(...(only ? [JSON.stringify([...only, ...inventory.keys()])] : []));
  const known = new Map(rows.map(({ document, fingerprint }) => [String(document), String(fingerprint)]));
  const documents = [...inventory.values()];
  const editsDigest = hash('sha256', JSON.stringify([edits, versions]) + filingsDigest);
  return {
    added: documents.filter(({ id }) => !known.has(id)),
    changed: documents.filter(({ id, fingerprint }) => known.has(id) && known.get(id) !== fingerprint),
    removed: [...known.keys()].filter((id) => !inventory.has(id)),
    unchanged: documents.filter(({ id, fingerprint }) => known.get(id) === fingerprint).length,
    edits,
    versions,
    editsDigest,
    editsChanged: db.prepare("SELECT value FROM catalogue_info WHERE key = 'edits'").get()?.value !== editsDigest,
  };
}

export function isEmpty({ added, changed, removed, editsChanged }: Changes): boolean {
  return added.length + changed.length + removed.length === 0 && !editsChanged;
}
