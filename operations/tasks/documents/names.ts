// Between the ids of documents and the paths of their files.
import { stat } from 'node:fs/promises';
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '../../../catalogue/check-up/rows.ts';
import { documentsNamed } from '../../../catalogue/lookup.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { readLimits } from '../../../pipeline/limits.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { defineQuery, defineTask } from '../task.ts';

const maxListed = 10;

const sql = `SELECT id, coalesce(path, name) AS path, date, superseded_by IS NULL AS isCurrent
  FROM documents JOIN meetings USING (id) WHERE id IN (SELECT value FROM json_each(?)) ORDER BY date, id`;
type Row = { id: string; path: string; date: string | null; isCurrent: number };

export const documentPaths = defineQuery(z.strictObject({ ids: z.array(z.string()) }), (db, { ids }) =>
  Object.fromEntries(rowsOf<Row>(db, sql, JSON.stringify(ids)).map(({ id, path }) => [id, path])),
);

/** A whole path wins over the end of one, and a meeting's current version over those that it has replaced. */
function rowsNamed(db: DatabaseSync, name: string): Row[] {
  const all = rowsOf<Row>(db, sql, JSON.stringify(documentsNamed(db, name).map(({ id }) => id)));
  const preferring = (rows: Row[], test: (row: Row) => unknown): Row[] => (rows.some(test) ? rows.filter(test) : rows);
  return preferring(
    preferring(all, ({ path }) => path === name),
    ({ isCurrent }) => isCurrent,
  );
}

function rowsOfFile(db: DatabaseSync, file: string): Row[] {
  const ids = rowsOf<{ id: string }>(db, 'SELECT id FROM documents WHERE file_id = ?', file).map(({ id }) => id);
  return rowsOf<Row>(db, sql, JSON.stringify(ids));
}

/** The id that an import gives the file. Null if it holds several. */
async function idOnDisk(file: string, store: Store): Promise<string | null> {
  const [{ sourcesOfFile }, { openSource }] = await Promise.all([
    import('../../../pipeline/intake/files/listing.ts'),
    import('../../../pipeline/intake/files/open.ts'),
  ]);
  const [source, other] = await sourcesOfFile(file);
  if (!source || other) return null;
  const { original, release } = await openSource(source, { store, maxBytes: readLimits.fileBytes, isProbe: true });
  await release();
  return original.sha256;
}

/** By its path in the delivery. If that does not settle it, a file on disk is found by its content. */
export const documentNamed = defineTask({
  input: z.strictObject({ name: z.string() }),
  async run({ catalogue, store }, { name }): Promise<string> {
    const named = await catalogue.read(false, (db) => rowsNamed(db, name));
    const isOnDisk = named.length !== 1 && (await stat(name).catch(() => null))?.isFile();
    const file = isOnDisk && (await idOnDisk(name, store));
    const rows = file ? await catalogue.read(false, (db) => rowsOfFile(db, file)) : named;
    const [first, second] = rows;
    if (first && !second) return first.id;
    const lines = rows
      .slice(0, maxListed)
      .map(({ id, date, path }) => `${id.slice(0, 12)}  ${date ?? 'no date'}  ${path}`);
    const missing = file
      ? `${name} has not been imported, or has changed since.`
      : `There is no file ${name}, and it is not the start of a document id.`;
    const several = [`${name} stands for ${rows.length} documents. Give the id of one:`, ...lines].join('\n  ');
    throw new MinutebookError('bad_args', first ? several : missing, {
      advice: '`minutebook search WORDS --ids` shows the id of each hit.',
    });
  },
});
