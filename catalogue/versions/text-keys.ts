// Finds the minutes of one body that have text in common, whatever their dates are.
import type { DatabaseSync } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import { rowsOf } from '../check-up/rows.ts';
import { paperKinds } from '../links/papers/documents.ts';
import { textReader } from './reading.ts';

/** The checksums of a document's whole text, and of its longest sentences. */
export const textKeysDefinition = `CREATE TABLE link_text_keys (document TEXT NOT NULL REFERENCES meetings(id) ON DELETE CASCADE,
  key INTEGER NOT NULL, weight INTEGER NOT NULL, PRIMARY KEY (document, key)) STRICT, WITHOUT ROWID`;

/** Sentences that stand for a document, and how many of them two must share. The whole text is enough by itself. */
const sentences = { kept: 6, shared: 2 } as const;
/** What a body prints on more days is its template. */
const maxDays = 8;

/** Call it when the rows of the `incoming` documents are written. */
export function writeTextKeys(db: DatabaseSync, incoming: readonly string[]): void {
  const add = db.prepare('INSERT OR IGNORE INTO link_text_keys VALUES (?, ?, ?)');
  const textOf = textReader(db);
  const sql = `SELECT id FROM meetings JOIN documents USING (id)
    WHERE id IN (SELECT value FROM json_each(?)) AND kind NOT IN ${paperKinds}`;
  for (const { id } of rowsOf<{ id: string }>(db, sql, JSON.stringify(incoming))) {
    const text = textOf(id).replaceAll('\n', ' ');
    const longest = [...new Set(text.split('. '))].sort((one, other) => other.length - one.length);
    add.run(id, crc32(text), sentences.shared);
    for (const sentence of longest.slice(0, sentences.kept)) add.run(id, crc32(sentence), 1);
  }
}

/** Pairs of ids, in the given bodies. */
export const pairsByText = (db: DatabaseSync, bodies: readonly unknown[]): [string, string][] =>
  rowsOf<{ one: string; other: string }>(
    db,
    `WITH rare AS MATERIALIZED (SELECT json_group_array(m.id) AS ids, min(weight) AS weight FROM meetings m
        CROSS JOIN link_text_keys ON document = m.id WHERE m.body_id IN (SELECT value FROM json_each(?))
        GROUP BY m.body_id, key HAVING count(DISTINCT m.date) BETWEEN 2 AND ${maxDays})
      SELECT a.value AS one, b.value AS other FROM rare, json_each(ids) a, json_each(ids) b WHERE a.value < b.value
        GROUP BY 1, 2 HAVING sum(weight) >= ${sentences.shared} ORDER BY 1, 2`,
    JSON.stringify([...new Set(bodies)]),
  ).map(({ one, other }) => [one, other]);
