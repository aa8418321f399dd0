// Collects the ids of an export's documents, and then writes the catalogue's rows for them, table by table.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import type { Table } from '#catalogue/tables/column.ts';
import { meetings } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import type { ExportSettings, ExportWriter } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import type { ExportSummary } from '../summary.ts';
import { exportedTables, selectTables, type TableRow } from './selected-tables.ts';

/** Writes one table to a file of the folder. */
export type TableFile = (table: Table, db: DatabaseSync, folder: OutFolder) => Promise<void>;

export async function tabularWriter(
  folder: OutFolder,
  settings: ExportSettings,
  writeTable: TableFile,
): Promise<ExportWriter> {
  const itemCounts = new Map<string, number>();
  let superseded: string[] = [];
  let isIncremental = false;
  const removals = openRemovals(folder);
  return {
    async add({ record, changed }) {
      itemCounts.set(record.id, record.items.filter(({ id }) => changed?.has(id) ?? true).length);
      isIncremental = changed !== null;
    },
    remove: removals.add,
    async finish(catalogue) {
      using db = selectTables(await catalogue(), [...itemCounts.keys()], settings);
      for (const table of exportedTables) await writeTable(table, db, folder);
      superseded = supersededIn(db);
      // An earlier export may have had the draft.
      if (isIncremental) for (const document of superseded) await removals.add({ document, items: [], whole: true });
      await removals.finish();
    },
    seal: async (summary) =>
      withoutVersions(
        { ...summary, removed: summary.removed + (isIncremental ? superseded.length : 0) },
        superseded.flatMap((id) => itemCounts.get(id) ?? []),
      ),
  };
}

export const supersededIn = (db: DatabaseSync): string[] =>
  rowsOf<{ id: string }>(db, 'SELECT id FROM superseded ORDER BY id').map(({ id }) => id);

/** Takes the number of items in each version that was left out. */
export function withoutVersions(summary: ExportSummary, itemCounts: readonly number[]): ExportSummary {
  if (itemCounts.length === 0) return summary;
  const items = itemCounts.reduce((rest, count) => rest - count, summary.items);
  return { ...summary, documents: summary.documents - itemCounts.length, items, superseded: itemCounts.length };
}

/** The FROM and WHERE clauses. In the catalogue, a paper has a row in `meetings` only to own its text. */
const exportedRows = ({ name }: Table): string =>
  `FROM ${name} ${name === meetings.name ? `WHERE id IN (SELECT d.id FROM documents d WHERE ${isHeld('d')})` : ''}`;

/** One row at a time. */
export const rowsIn = (db: DatabaseSync, table: Table): Iterable<TableRow> =>
  db.prepare(`SELECT * ${exportedRows(table)} ORDER BY rowid`).iterate();
