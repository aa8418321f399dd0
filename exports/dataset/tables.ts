// Divides each table into the files of `tables/NAME/`, so that one meeting changes one file of each.
import { createHash } from 'node:crypto';
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { crc32 } from 'node:zlib';
import { ByteWriter } from 'hyparquet-writer';
import type { OutputFile } from '../output/sync.ts';
import { writeParquet } from '../parquet/parquet.ts';
import { siteVersion } from '../site/version.ts';
import type { TableRow } from '../tabular/selected-tables.ts';
import { type DatasetTable, datasetTables } from './columns.ts';
import { prepareJoins } from './joins.ts';
import type { LastingIds } from './lasting-ids.ts';

/** On average, at most. A few megabytes of the longest texts. */
const rowsPerFile = 4_000;

interface TableSource {
  readonly db: DatabaseSync;
  /** By the id of each document, the lasting id of its meeting or paper. */
  readonly meetingIds: ReadonlyMap<string, string>;
  readonly lasting: LastingIds;
  /** The ids of the entries of attendance that an earlier extract has too. */
  readonly repeated: Iterable<string>;
}

/** `rows` counts those of each table. */
export function tableFiles(source: TableSource): { files: OutputFile[]; rows: Record<string, number> } {
  const { db, meetingIds, repeated } = source;
  prepareJoins(db, meetingIds, repeated);
  const rows: Record<string, number> = {};
  const files = datasetTables.flatMap((table) => {
    const count = Number(db.prepare(`SELECT count(*) AS n FROM ${table.from}`).get()?.n);
    rows[table.name] = count;
    return filesOf(source, table, count);
  });
  return { files, rows };
}

/** An empty table has one. When their number doubles, all get new names, so that no row is ever in two. */
function filesOf({ db, meetingIds, lasting }: TableSource, table: DatasetTable, count: number): OutputFile[] {
  const length = 2 ** Math.ceil(Math.log2(Math.max(1, count / rowsPerFile)));
  const parts = Array.from({ length }, () => ({
    digest: createHash('sha256').update(siteVersion),
    rows: [] as unknown[],
  }));
  const columns = Object.entries(table.columns);
  const all = `json_array(${columns.map(([, { sql }]) => sql)})`;
  const rows = db.prepare(`SELECT t.rowid AS number, t.id, ${all} AS json FROM ${table.from} ORDER BY t.rowid`);
  for (const { number, id, json } of rows.iterate()) {
    // The id of a fact begins with that of its document.
    const owner = String(id).slice(0, 64);
    const part = parts[crc32(meetingIds.get(owner) ?? owner) % length];
    part?.digest.update(lasting(String(json)));
    part?.rows.push(number);
  }
  const sql = `SELECT * FROM (SELECT t.rowid AS row_number, ${columns.map(([name, { sql }]) => `${sql} AS "${name}"`)} FROM ${table.from})
    WHERE row_number IN (SELECT value FROM json_each(?)) ORDER BY row_number`;
  const withLastingIds = (row: Record<string, SQLOutputValue>): TableRow => {
    for (const [name, value] of Object.entries(row)) if (typeof value === 'string') row[name] = lasting(value);
    return row;
  };
  return parts.map((part, at) => ({
    name: `tables/${table.name}/${at + 1}-of-${length}.parquet`,
    key: part.digest.digest('hex').slice(0, 20),
    rank: 1,
    async content() {
      const writer = new ByteWriter();
      await writeParquet(writer, table, db.prepare(sql).all(JSON.stringify(part.rows)).map(withLastingIds));
      return new Uint8Array(writer.getBuffer());
    },
  }));
}
