// Between the ids of documents and the paths of their files.
import * as z from 'zod';
import { rowsOf } from '../../../catalogue/check-up/rows.ts';
import { documentsNamed } from '../../../catalogue/lookup.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { defineQuery } from '../task.ts';

const maxListed = 10;

const sql = `SELECT id, coalesce(path, name) AS path, date, superseded_by IS NULL AS isCurrent
  FROM documents JOIN meetings USING (id) WHERE id IN (SELECT value FROM json_each(?)) ORDER BY date, id`;
type Row = { id: string; path: string; date: string | null; isCurrent: number };

export const documentPaths = defineQuery(z.strictObject({ ids: z.array(z.string()) }), (db, { ids }) =>
  Object.fromEntries(rowsOf<Row>(db, sql, JSON.stringify(ids)).map(({ id, path }) => [id, path])),
);

/** A whole path wins over the end of one, and a meeting's current version over those that it has replaced. */
export const documentNamed = defineQuery(z.strictObject({ name: z.string() }), (db, { name }): string => {
  const all = rowsOf<Row>(db, sql, JSON.stringify(documentsNamed(db, name).map(({ id }) => id)));
  const preferring = (rows: Row[], test: (row: Row) => unknown): Row[] => (rows.some(test) ? rows.filter(test) : rows);
  const exact = preferring(all, ({ path }) => path === name);
  const rows = preferring(exact, ({ isCurrent }) => isCurrent);
  const [first, second] = rows;
  if (first && !second) return first.id;
  const lines = rows
    .slice(0, maxListed)
    .map(({ id, date, path }) => `${id.slice(0, 12)}  ${date ?? 'no date'}  ${path}`);
  const message = first
    ? [`${name} stands for ${rows.length} documents. Give the id of one:`, ...lines].join('\n  ')
    : `There is no file ${name}, and it is not the start of a document id.`;
  throw new MinutebookError('bad_args', message, {
    advice: '`minutebook search WORDS --ids` shows the id of each hit.',
  });
});
