// Divides the catalogue's tables into the files of `tables/`, so that one meeting changes one file of each.
import { createHash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import { ByteWriter } from 'hyparquet-writer';
import type { Table } from '#catalogue/tables/column.ts';
import type { OutputFile } from '../output/sync.ts';
import { writeParquet } from '../parquet/parquet.ts';
import { siteVersion } from '../site/version.ts';
import { exportedRows } from '../tabular/tabular-writer.ts';

/** On average, at most. A few megabytes of the longest texts. */
const rowsPerFile = 4_000;

export const rowCount = (db: DatabaseSync, table: Table): number =>
  Number(db.prepare(`SELECT count(*) AS n ${exportedRows(table)}`).get()?.n);

/** An empty table has one. When their number doubles, all get new names, so that no row is ever in two. */
export function tableFiles(db: DatabaseSync, table: Table): OutputFile[] {
  const length = 2 ** Math.ceil(Math.log2(Math.max(1, rowCount(db, table) / rowsPerFile)));
  const parts = Array.from({ length }, () => ({
    digest: createHash('sha256').update(siteVersion),
    rows: [] as unknown[],
  }));
  const all = `json_array(${Object.keys(table.columns).map((name) => `"${name}"`)})`;
  const rows = db.prepare(`SELECT rowid AS number, id, ${all} AS json ${exportedRows(table)} ORDER BY rowid`);
  for (const { number, id, json } of rows.iterate()) {
    // The id of a fact begins with that of its document.
    const part = parts[crc32(String(id).slice(0, 64)) % length];
    part?.digest.update(String(json));
    part?.rows.push(number);
  }
  const sql = `SELECT * FROM ${table.name} WHERE rowid IN (SELECT value FROM json_each(?)) ORDER BY rowid`;
  return parts.map((part, at) => ({
    name: `tables/${table.name}-${at + 1}-of-${length}.parquet`,
    key: part.digest.digest('hex').slice(0, 20),
    rank: 1,
    async content() {
      const writer = new ByteWriter();
      await writeParquet(writer, table, db.prepare(sql).all(JSON.stringify(part.rows)));
      return new Uint8Array(writer.getBuffer());
    },
  }));
}
