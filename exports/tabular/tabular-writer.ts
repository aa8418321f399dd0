// Collects the ids of an export's documents, and then writes the catalogue's rows for them, table by table.
import type { DatabaseSync } from 'node:sqlite';
import type { Table } from '#catalogue/tables/column.ts';
import { meetings } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import type { ExportWriter, WriterSettings } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import { exportedTables, selectTables, type TableRow } from './selected-tables.ts';

/** Writes one table to a file of the folder. */
export type TableFile = (table: Table, db: DatabaseSync, folder: OutFolder) => Promise<void>;

export async function tabularWriter(
  folder: OutFolder,
  settings: WriterSettings,
  writeTable: TableFile,
): Promise<ExportWriter> {
  const ids: string[] = [];
  const removals = openRemovals(folder);
  return {
    add: async ({ record }) => void ids.push(record.id),
    remove: removals.add,
    async finish() {
      using db = selectTables(settings.catalogue, ids, settings);
      for (const table of exportedTables) await writeTable(table, db, folder);
      await removals.finish();
    },
  };
}

/** The FROM and WHERE clauses. In the catalogue, a paper has a row in `meetings` only to own its text. */
const exportedRows = ({ name }: Table): string =>
  `FROM ${name} ${name === meetings.name ? `WHERE id IN (SELECT d.id FROM documents d WHERE ${isHeld('d')})` : ''}`;

/** One row at a time. */
export const rowsIn = (db: DatabaseSync, table: Table): Iterable<TableRow> =>
  db.prepare(`SELECT * ${exportedRows(table)} ORDER BY rowid`).iterate();
