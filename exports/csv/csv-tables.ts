// Tables into CSV files, with a data package that describes their columns.
import type { Column, ColumnType, Table } from '#catalogue/tables/column.ts';
import type { ExportFormat } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import type { TableRow } from '../tabular/selected-tables.ts';
import { tabularWriter, writtenTables } from '../tabular/tabular-writer.ts';
import { type Cell, csvLine } from './csv.ts';

export const csv: ExportFormat = {
  name: 'csv',
  summary: 'catalogue tables as CSV (RFC 4180), with datapackage.json',
  isTabular: true,
  leavesOut: 'copies',
  async open(folder, settings) {
    await folder.put('datapackage.json', `${JSON.stringify(dataPackage(), null, 2)}\n`);
    return tabularWriter(folder, settings, writeTable);
  },
};

async function writeTable(table: Table, rows: Iterable<TableRow>, folder: OutFolder): Promise<void> {
  const columns = Object.keys(table.columns);
  const file = await folder.file(`${table.name}.csv`);
  await file.write(csvLine(columns));
  for (const row of rows) await file.write(csvLine(columns.map((column) => cellOf(row[column] ?? null))));
  await file.close();
}

/** SQLite hands out what the columns hold: text, numbers and null. */
function cellOf(value: TableRow[string]): Cell {
  return typeof value === 'bigint' || value instanceof Uint8Array ? String(value) : (value ?? null);
}

const fieldTypes: Readonly<Record<ColumnType, string>> = {
  text: 'string',
  integer: 'integer',
  real: 'number',
  flag: 'integer',
  date: 'date',
  time: 'string',
  json: 'string',
};

/** A Frictionless Data Package: https://specs.frictionlessdata.io/tabular-data-package/ */
function dataPackage(): object {
  return {
    profile: 'tabular-data-package',
    name: 'minutebook',
    resources: writtenTables.map(({ name, note, columns }) => ({
      profile: 'tabular-data-resource',
      name: name.replaceAll('_', '-'),
      path: `${name}.csv`,
      description: note,
      encoding: 'utf-8',
      schema: {
        fields: Object.entries(columns).map(fieldOf),
        missingValues: [''],
        primaryKey: Object.keys(columns)[0],
      },
    })),
  };
}

function fieldOf([name, { type, note, nullable }]: [string, Column]): object {
  // Validators read an empty string as a missing value, and text may be empty.
  return { name, type: fieldTypes[type], description: note, constraints: { required: !nullable && type !== 'text' } };
}
