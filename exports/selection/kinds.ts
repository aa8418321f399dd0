// Gives each exported record the kind that the catalogue has settled.
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { mayBeMisjudged } from '#catalogue/kinds/file-name.ts';
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import type { ProtectedStore } from '#pipeline/public/protected-store.ts';
import { shownAs } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';

/** `catalogue` updates the full catalogue. It is called only when a record's kind may be in doubt. */
export function kindSettler(
  catalogue: () => Promise<string>,
  publicStore: ProtectedStore | undefined,
): (record: MinutesRecord) => Promise<MinutesRecord> {
  let kinds: Promise<Map<string, DocumentKind>> | undefined;
  return async (record) => {
    if (publicStore) return shownAs(record, publicStore.checked[record.id]?.filing?.kind);
    if (!mayBeMisjudged(record)) return shownAs(record);
    kinds ??= catalogue().then(readKinds);
    return shownAs(record, (await kinds).get(record.id));
  };
}

async function readKinds(file: string): Promise<Map<string, DocumentKind>> {
  const sql = 'SELECT id, kind FROM documents WHERE kind NOT NULL';
  const found = await requireSnapshot(file, false, (db) => rowsOf<{ id: string; kind: DocumentKind }>(db, sql));
  return new Map(found.map(({ id, kind }) => [id, kind]));
}
