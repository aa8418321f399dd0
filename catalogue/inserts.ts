// Prepares insert statements for catalogue tables.
import type { DatabaseSync, SQLInputValue, StatementSync } from 'node:sqlite';
import type { Table } from './tables/column.ts';
import { quoted } from './tables/definitions.ts';

export type AnyRow = Readonly<Record<string, SQLInputValue>>;

/** Writes rows of one table; a row has all its columns. */
export type Insert = (rows: readonly AnyRow[]) => void;

/** Prepares writing to a table. Values are bound, never part of a statement. */
export function insertInto(db: DatabaseSync, table: Table): Insert {
  const columns = Object.keys(table.columns);
  const statement: StatementSync = db.prepare(
    `INSERT INTO ${table.name} (${columns.map(quoted).join(', ')}) VALUES (${columns.map(() => '?').join(', ')})`,
  );
  return (rows) => {
    for (const row of rows) statement.run(...columns.map((column) => row[column] ?? null));
  };
}

/** Replaces the `old` rows of a table, writing only the differences. References to rows that remain are kept. */
export function replaceRows(db: DatabaseSync, table: Table, old: readonly AnyRow[], rows: readonly AnyRow[]): void {
  const columns = Object.keys(table.columns).slice(1);
  const insert = insertInto(db, table);
  const update = db.prepare(
    `UPDATE ${table.name} SET ${columns.map((name) => `${quoted(name)} = ?`).join(', ')} WHERE id = ?`,
  );
  const remaining = new Map(old.map((row) => [row.id, row]));
  for (const row of rows) {
    const before = remaining.get(row.id);
    remaining.delete(row.id);
    if (before === undefined) insert([row]);
    else if (columns.some((name) => before[name] !== row[name]))
      update.run(...[...columns, 'id'].map((name) => row[name] ?? null));
  }
  const remove = db.prepare(`DELETE FROM ${table.name} WHERE id = ?`);
  for (const id of remaining.keys()) remove.run(id ?? null);
}
