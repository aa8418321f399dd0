// Limits the queries that read decisions to some documents, so that their cost does not grow with the archive.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';

const documents = '(SELECT value FROM json_each(?1))';
const items = `(SELECT id FROM items WHERE meeting IN ${documents})`;
const owners = {
  documents,
  items,
  decisions: `(SELECT id FROM decisions WHERE item IN ${items})`,
  votes: `(SELECT id FROM votes WHERE item IN ${items})`,
};

/** The condition that a column names one of the chosen documents, or one of their items, decisions or votes. */
export type Within = (column: string, owner: keyof typeof owners) => string;

/** Runs a query, which must use its condition. */
export type ReadRows = <Row>(sql: (within: Within) => string) => Row[];

/** Without ids, it reads the whole archive. */
export function rowsIn(db: DatabaseSync, ids?: readonly string[]): ReadRows {
  if (ids === undefined)
    return (sql) =>
      rowsOf(
        db,
        sql(() => 'true'),
      );
  return (sql) =>
    rowsOf(
      db,
      sql((column, owner) => `${column} IN ${owners[owner]}`),
      JSON.stringify(ids),
    );
}
