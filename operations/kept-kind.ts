// Lets a document keep the kind that the catalogue gave it when a person corrects or approves it.
// The catalogue overrules no such document, so a kind that differs from the record's is saved as metadata.
import type { ReadCatalogue } from '../catalogue/database.ts';
import { statusOfFile } from '../catalogue/file-status.ts';
import { mayBeMisjudged } from '../catalogue/kinds/file-name.ts';
import { readSnapshot } from '../catalogue/live/snapshot.ts';
import { catalogueFileOrTemporary } from '../catalogue/location.ts';
import { hasSettledKind } from '../pipeline/edits/kept-kind.ts';
import { localAuthor } from '../pipeline/review/corrections/local.ts';
import { type NewCorrection, saveCorrection } from '../pipeline/review/corrections/save.ts';
import { findCorrections } from '../pipeline/review/corrections/state.ts';
import { setMetadata } from '../pipeline/review/metadata.ts';
import type { Store } from '../pipeline/store/objects/store.ts';
import { openRebuilder } from '../pipeline/workers/rebuild.ts';
import type { CorrectionState } from '../schemas/edits/correction.ts';
import { isPaperKind } from '../schemas/papers.ts';
import { documentKind } from '../schemas/record.ts';

type Archive = Parameters<typeof saveCorrection>[0];
type Reader = (use: Parameters<ReadCatalogue>[0]) => Promise<unknown>;

/** Like `saveCorrection`. A person who adds a decision says that the document is minutes. */
export async function correctKeepingKind(
  archive: Archive,
  read: Reader,
  id: string,
  correction: NewCorrection,
): Promise<CorrectionState> {
  const before = await findCorrections(archive.store, id).catch(() => null);
  const decides = correction.edits.some((edit) => edit.op === 'add' && edit.role === 'decision');
  if (!before || decides || !mayBeMisjudged(before.record)) return saveCorrection(archive, id, correction);
  const shown = await read((db) => db.prepare('SELECT kind FROM documents WHERE id = ?').get(id)?.kind);
  const kind = documentKind.safeParse(shown).data;
  const state = await saveCorrection(archive, id, correction);
  const { record } = state;
  const wasOverruled = kind !== undefined && isPaperKind(kind) !== isPaperKind(record.documentKind);
  if (!wasOverruled || !hasSettledKind(record)) return state;
  await setMetadata(record.file.sha256, { documentKind: kind }, archive);
  return findCorrections(archive.store, id);
}

/** For the CLI and the library, which have no running workers. The catalogue is read as the user last saw it. */
export async function correctOnce(
  store: Store,
  prefix: string,
  correction: Omit<NewCorrection, 'author'> & { readonly author?: string | undefined },
): Promise<CorrectionState> {
  const { id } = await findCorrections(store, prefix);
  const rebuilder = openRebuilder({ store, address: store.place });
  const read: Reader = async (use) => {
    const file = catalogueFileOrTemporary(store, null);
    return (await statusOfFile(file)) === 'catalogue' ? (await readSnapshot(file, false, use))?.result : undefined;
  };
  const signed = { ...correction, author: localAuthor(correction.author) };
  return correctKeepingKind({ store, rebuilder }, read, id, signed).finally(rebuilder.close);
}
