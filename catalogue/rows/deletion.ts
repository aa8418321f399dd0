// Deletes documents with all the rows that they own.
import type { DatabaseSync } from 'node:sqlite';

/** A build runs without foreign keys, so there the deletion does not cascade by itself. */
export function deleteDocuments(db: DatabaseSync, ids: readonly string[]): void {
  if (ids.length === 0) return;
  const cascades = db.prepare('PRAGMA foreign_keys').get()?.foreign_keys === 1;
  const owned = db.prepare(
    `SELECT t.name, k."from" AS owner, k."to" AS key FROM sqlite_schema t, pragma_foreign_key_list(t.name) k
      WHERE t.type = 'table' AND k."table" = ? AND k.on_delete = 'CASCADE' AND t.name <> k."table"`,
  );
  const deleteFrom = (table: string, condition: string): void => {
    for (const { name, owner, key } of cascades ? [] : owned.all(table))
      deleteFrom(String(name), `"${owner}" IN (SELECT "${key ?? 'id'}" FROM ${table} WHERE ${condition})`);
    db.prepare(`DELETE FROM ${table} WHERE ${condition}`).run(JSON.stringify(ids));
  };
  deleteFrom('documents', 'id IN (SELECT value FROM json_each(?))');
}
