// Copies the catalogue's rows for some documents into a temporary database, so that writing them holds no lock.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { openForWriting, requireVersion } from '#catalogue/database.ts';
import { catalogueFault } from '#catalogue/faults.ts';
import { addIndices, defineTables } from '#catalogue/table-creation.ts';
import type { Table } from '#catalogue/tables/column.ts';
import { quoted } from '#catalogue/tables/definitions.ts';
import { documents } from '#catalogue/tables/documents.ts';
import { recordTables, tables } from '#catalogue/tables/tables.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { catalogueVersion } from '#catalogue/version.ts';
import type { ExportSettings } from '../format.ts';
import { exportLimits } from '../limits.ts';

export type TableRow = Readonly<Record<string, SQLOutputValue>>;

/** The tables of an export: all of the catalogue's but failures and passages, which do not come from records. */
export const exportedTables: readonly Table[] = tables.filter(({ name }) => name !== 'failures' && name !== 'passages');

/**
 * The result has the catalogue's tables and views, and lists in `superseded` the versions that were left out, or that a
 * selected one replaces. SQLite keeps it in a temporary file until it is closed. `read` sees the same state of the catalogue.
 */
export function selectTables(
  catalogue: string,
  ids: readonly string[],
  { allVersions, publicStore }: Pick<ExportSettings, 'allVersions' | 'publicStore'>,
  read?: (catalogue: DatabaseSync) => void,
): DatabaseSync {
  const db = openForWriting('');
  try {
    // A link to a row outside the selection keeps its value.
    db.exec('PRAGMA journal_mode = OFF; PRAGMA foreign_keys = OFF');
    db.prepare('ATTACH ? AS catalogue').run(catalogue);
    db.exec(`PRAGMA cache_size = -${exportLimits.selectionKibibytes}; BEGIN`);
    if (publicStore) requireVersion(db, catalogueVersion(true), 'catalogue');
    read?.(db);
    defineTables(db);
    db.exec('CREATE TABLE selected (id TEXT PRIMARY KEY)');
    db.prepare('INSERT INTO selected SELECT value FROM json_each(?)').run(JSON.stringify(ids));
    db.exec(`CREATE TABLE superseded AS SELECT id FROM catalogue.meetings m JOIN catalogue.documents d USING (id)
      WHERE ${Number(!allVersions)} AND NOT m.preferred AND ${isHeld('d')} AND (id IN selected OR m.superseded_by IN selected);
      DELETE FROM selected WHERE id IN (SELECT id FROM superseded)`);
    for (const table of exportedTables)
      db.exec(`INSERT INTO main.${table.name} SELECT * ${selectedRows(table)} ORDER BY ${orderOf(table)}`);
    db.exec('COMMIT; DETACH catalogue');
    addIndices(db);
    return db;
  } catch (error) {
    db.close();
    throw catalogueFault(error, catalogue);
  }
}

/**
 * The FROM and WHERE clauses. A row is selected with the row that owns it. One without an owner, such as a person, is
 * selected if a row of a selected document refers to it, or if all meetings are selected.
 */
function selectedRows(table: Table): string {
  const from = `FROM catalogue.${table.name} WHERE`;
  if (table === documents) return `${from} id IN selected`;
  const owner = ownerOf(table);
  if (owner) return `${from} ${quoted(owner.column)} IN (SELECT id ${selectedRows(owner.table)})`;
  const references = exportedTables
    .filter(belongsToDocument)
    .flatMap((other) =>
      Object.entries(other.columns).flatMap(([column, { refers }]) =>
        refers === table.name ? `SELECT ${quoted(column)} ${selectedRows(other)}` : [],
      ),
    );
  if (references.length === 0) throw new Error(`The table ${table.name} needs an owner, or a table that refers to it.`);
  return `${from} id IN (${references.join(' UNION ')})
    OR NOT EXISTS (SELECT 1 FROM catalogue.meetings WHERE id NOT IN selected AND id NOT IN (SELECT id FROM superseded))`;
}

/** Of several owners, one that belongs to a document decides. */
function ownerOf({ columns }: Table): { column: string; table: Table } | undefined {
  const owners = Object.entries(columns).flatMap(([column, { tie, nullable, refers }]) =>
    tables.filter(({ name }) => tie === 'owner' && !nullable && name === refers).map((table) => ({ column, table })),
  );
  return owners.find(({ table }) => belongsToDocument(table)) ?? owners[0];
}

function belongsToDocument(table: Table): boolean {
  const owner = ownerOf(table);
  return table === documents || (owner !== undefined && belongsToDocument(owner.table));
}

/** The order must not depend on that of the catalogue's updates. The id of a fact starts with that of its document. */
function orderOf(table: Table): string {
  return recordTables.some(({ name }) => name === table.name) ? 'substr(id, 1, 64), rowid' : '1';
}
