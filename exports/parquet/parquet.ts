// Tables into Parquet files, a group of rows in memory at a time.
import type { DatabaseSync } from 'node:sqlite';
import { fileWriter, parquetWriteRows } from 'hyparquet-writer';
import type { ColumnType, Table } from '../../catalogue/tables/column.ts';
import { quoted } from '../../catalogue/tables/definitions.ts';
import type { ExportFormat } from '../format.ts';
import { exportLimits } from '../limits.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { rowsIn, tabularWriter } from '../tabular/tabular-writer.ts';

export const parquet: ExportFormat = {
  name: 'parquet',
  summary: 'catalogue tables as Parquet, for DuckDB, pandas, Spark …',
  publicByDefault: false,
  open: (folder, settings) => tabularWriter(folder, settings, writeTable),
};

/** Dates and times stay text, as in the catalogue: the paper may print days that no calendar has. */
const parquetTypes = {
  text: 'STRING',
  integer: 'INT32',
  real: 'DOUBLE',
  flag: 'BOOLEAN',
  date: 'STRING',
  time: 'STRING',
  json: 'STRING',
} as const satisfies Record<ColumnType, string>;

async function writeTable(table: Table, db: DatabaseSync, folder: OutFolder): Promise<void> {
  const columns = Object.entries(table.columns);
  const wide = columns.flatMap(([name, { type }]) => (type === 'integer' && needs64Bits(db, table, name) ? name : []));
  await parquetWriteRows({
    writer: fileWriter(await folder.filePath(`${table.name}.parquet`)),
    rows: typed(db, table, wide),
    columns: columns.map(([name, { type, nullable }]) => ({
      name,
      type: wide.includes(name) ? 'INT64' : parquetTypes[type],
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

/** Only such a column is widened, because programs expect 32 bits. A vote by shares can exceed them. */
function needs64Bits(db: DatabaseSync, { name }: Table, column: string): boolean {
  const sql = `SELECT 1 FROM ${name} WHERE ${quoted(column)} NOT BETWEEN ${-(2 ** 31)} AND ${2 ** 31 - 1}`;
  return db.prepare(sql).get() !== undefined;
}

/** SQLite knows no true and false, and the writer takes 64-bit integers as bigints. */
function* typed(db: DatabaseSync, table: Table, wide: readonly string[]): Iterable<Record<string, unknown>> {
  const flags = Object.entries(table.columns).flatMap(([name, { type }]) => (type === 'flag' ? [name] : []));
  for (const row of rowsIn(db, table)) {
    const values: Record<string, unknown> = { ...row };
    for (const flag of flags) if (values[flag] !== null) values[flag] = values[flag] === 1;
    for (const name of wide) if (values[name] !== null) values[name] = BigInt(Number(values[name]));
    yield values;
  }
}
