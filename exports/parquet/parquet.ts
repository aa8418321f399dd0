// Tables into Parquet files, a group of rows in memory at a time.

import { fileWriter, parquetWriteRows, type Writer } from 'hyparquet-writer';
import type { ColumnType, Table } from '#catalogue/tables/column.ts';
import type { ExportFormat } from '../format.ts';
import { exportLimits } from '../limits.ts';
import type { TableRow } from '../tabular/selected-tables.ts';
import { rowsIn, tabularWriter } from '../tabular/tabular-writer.ts';

export const parquet: ExportFormat = {
  name: 'parquet',
  summary: 'catalogue tables as Parquet, for DuckDB, pandas, Spark …',
  publicByDefault: false,
  isTabular: true,
  open: (folder, settings) =>
    tabularWriter(folder, settings, async (table, db) =>
      writeParquet(fileWriter(await folder.filePath(`${table.name}.parquet`)), table, rowsIn(db, table)),
    ),
};

/** Dates and times stay text, as in the catalogue: the paper may print days that no calendar has. */
const parquetTypes = {
  text: 'STRING',
  integer: 'INT64',
  real: 'DOUBLE',
  flag: 'BOOLEAN',
  date: 'STRING',
  time: 'STRING',
  json: 'STRING',
} as const satisfies Record<ColumnType, string>;

export async function writeParquet(writer: Writer, table: Table, rows: Iterable<TableRow>): Promise<void> {
  const columns = Object.entries(table.columns);
  await parquetWriteRows({
    writer,
    rows: typed(rows, table),
    columns: columns.map(([name, { type, nullable }]) => ({
      name,
      type: parquetTypes[type],
      nullable,
    })),
    rowGroupSize: exportLimits.rowsPerGroup,
    kvMetadata: [
      { key: 'description', value: table.note },
      ...columns.map(([name, { note }]) => ({ key: `column.${name}`, value: note })),
    ],
    createdBy: 'minutebook',
  });
}

/** SQLite knows no true and false, and the writer takes 64-bit integers as bigints. */
function* typed(rows: Iterable<TableRow>, table: Table): Iterable<Record<string, unknown>> {
  const named = (wanted: ColumnType): string[] =>
    Object.entries(table.columns).flatMap(([name, { type }]) => (type === wanted ? [name] : []));
  const [flags, integers] = [named('flag'), named('integer')];
  for (const row of rows) {
    const values: Record<string, unknown> = { ...row };
    for (const flag of flags) if (values[flag] !== null) values[flag] = values[flag] === 1;
    for (const name of integers) if (values[name] !== null) values[name] = BigInt(Number(values[name]));
    yield values;
  }
}
