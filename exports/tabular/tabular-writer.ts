// Collects the ids of an export's documents, and then writes the catalogue's rows for them, table by table.
import { requireSnapshot } from '#catalogue/live/snapshot.ts';
import { column, type Table } from '#catalogue/tables/column.ts';
import { meetings } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { datasetIds } from '../dataset/lasting-ids.ts';
import type { ExportWriter, WriterSettings } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openRemovals } from '../output/removals.ts';
import { exportedTables, selectTables, type TableRow } from './selected-tables.ts';

const lastingId = column('text', 'the id that it has in the dataset, which a revision of the minutes keeps');

const hasLastingId = ({ name }: Table): boolean => ['meetings', 'items', 'decisions', 'votes'].includes(name);

export const writtenTables: readonly Table[] = exportedTables.map((table) =>
  hasLastingId(table) ? { ...table, columns: { ...table.columns, lasting_id: lastingId } } : table,
);

/** Writes one table to a file of the folder. */
export type TableFile = (table: Table, rows: Iterable<TableRow>, folder: OutFolder) => Promise<void>;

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
      const lineage = await settings.readLineage();
      const lasting = await requireSnapshot(settings.catalogue, !!settings.publicStore, (all) =>
        datasetIds(all, lineage),
      );
      db.function('lasting', (id) => lasting(String(id)));
      for (const table of writtenTables) await writeTable(table, db.prepare(rowsSql(table)).iterate(), folder);
      await removals.finish();
    },
  };
}

/** In the catalogue, a paper has a row in `meetings` only to own its text. */
const rowsSql = (
  table: Table,
): string => `SELECT *${hasLastingId(table) ? ', lasting(id) AS lasting_id' : ''} FROM ${table.name}
  ${table.name === meetings.name ? `WHERE id IN (SELECT d.id FROM documents d WHERE ${isHeld('d')})` : ''} ORDER BY rowid`;
