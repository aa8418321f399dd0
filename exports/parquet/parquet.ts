// Tables into Parquet files, a group of rows in memory at a time.

import { fileWriter, parquetWriteRows, type Writer } from 'hyparquet-writer';
import type { Table } from '#catalogue/tables/column.ts';
import type { ExportFormat } from '../format.ts';
import { exportLimits } from '../limits.ts';
import type { TableRow } from '../tabular/selected-tables.ts';
import { tabularWriter } from '../tabular/tabular-writer.ts';
import { elementsOf, type TypedColumn, typedValue } from './types.ts';

export const parquet: ExportFormat = {
  name: 'parquet',
  summary: 'catalogue tables as Parquet, for DuckDB, pandas, Spark …',
  isTabular: true,
  leavesOut: 'copies',
  open: (folder, settings) =>
    tabularWriter(folder, settings, async (table, rows) =>
      writeParquet(fileWriter(await folder.filePath(`${table.name}.parquet`)), asStored(table), rows),
    ),
};

export interface TypedTable {
  readonly note: string;
  readonly columns: Readonly<Record<string, TypedColumn>>;
}

/** Dates stay text, as in the catalogue. */
function asStored({ note, columns }: Table): TypedTable {
  const typed = Object.entries(columns).map(([name, one]) => [
    name,
    one.type === 'date' ? { ...one, type: 'text' } : one,
  ]);
  return { note, columns: Object.fromEntries(typed) };
}

export async function writeParquet(writer: Writer, table: TypedTable, rows: Iterable<TableRow>): Promise<void> {
  const columns = Object.entries(table.columns);
  await parquetWriteRows({
    writer,
    rows: Iterator.from(rows).map((row) =>
      Object.fromEntries(columns.map(([name, { type }]) => [name, typedValue(type, row[name])])),
    ),
    columns: columns.map(([name]) => ({ name })),
    schema: [
      { name: 'root', num_children: columns.length },
      ...columns.flatMap(([name, { type, nullable }]) => elementsOf(name, type, nullable)),
    ],
    rowGroupSize: exportLimits.rowsPerGroup,
    kvMetadata: [
      { key: 'description', value: table.note },
      ...columns.map(([name, { note }]) => ({ key: `column.${name}`, value: note })),
    ],
    createdBy: 'minutebook',
  });
}
