// Collects the ids of an export's documents, and then writes the catalogue's rows for them, table by table.
import type { DatabaseSync } from 'node:sqlite';
import type { Table } from '../../catalogue/tables/column.ts';
import { meetings } from '../../catalogue/tables/meetings.ts';
import { isHeld } from '../../catalogue/tables/views.ts';
import type { ExportWriter } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import { exportedTables, selectTables, type TableRow } from './selected-tables.ts';

/** Writes one table to a file of the folder. */
export type TableFile = (table: Table, db: DatabaseSync, folder: OutFolder) => Promise<void>;

export async function tabularWriter(folder: OutFolder, writeTable: TableFile): Promise<ExportWriter> {
  const ids: string[] = [];
  const removals = openRemovals(folder);
  return {
    add: async ({ record }) => void ids.push(record.id),
    remove: removals.add,
    async finish(catalogue) {
      using db = selectTables(await catalogue(), ids);
      for (const table of exportedTables) await writeTable(table, db, folder);
      await removals.finish();
    },
  };
}

/** One row at a time. In the catalogue, a paper has a row in `meetings` only to own its text. */
export function rowsIn(db: DatabaseSync, { name }: Table): Iterable<TableRow> {
  const held = name === meetings.name ? `WHERE id IN (SELECT d.id FROM documents d WHERE ${isHeld('d')})` : '';
  return db.prepare(`SELECT * FROM ${name} ${held} ORDER BY rowid`).iterate();
}
