// Entry point of the process that runs one SQL query, so that the query can be killed.

import type { SQLOutputValue } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { serve } from '#pipeline/system/processes/child.ts';
import type { RemoteError } from '#pipeline/system/processes/protocol.ts';
import { openForReading, requireVersion } from '../database.ts';
import { refuseInternalTables, restrictToReads } from './permissions.ts';

type QueryValue = string | number | null;

export interface Query {
  /** The catalogue. */
  readonly file: string;
  readonly sql: string;
  /** Values for the `?` placeholders. */
  readonly parameters?: readonly QueryValue[];
  /** For a public reader: the version that the file must have. Tables that are not documented are then refused. */
  readonly publicVersion?: string | undefined;
}

/** The names of the columns, then rows as they come. */
export type Answer = { readonly columns: readonly string[] } | { readonly rows: readonly (readonly QueryValue[])[] };

/** Rows per message: small enough to stop promptly, large enough to limit overhead. */
const batch = 200;

/** Maximum length of a value or statement; longer ones are a mistake or an attack. */
const longestValue = 16_000_000;

function* answer({ file, sql, parameters = [], publicVersion }: Query): Generator<Answer, undefined> {
  const db = openForReading(file);
  db.limits.length = longestValue;
  if (publicVersion !== undefined) {
    db.exec('BEGIN');
    requireVersion(db, publicVersion);
    refuseInternalTables(db, sql);
  }
  restrictToReads(db);
  const statement = db.prepare(sql);
  statement.setReadBigInts(true);
  statement.setReturnArrays(true);
  yield { columns: statement.columns().map(({ name }) => name) };
  let rows: QueryValue[][] = [];
  // A number would be bound as REAL, and 2010.0 does not equal the text '2010'.
  const bound = parameters.map((value) => (Number.isSafeInteger(value) ? BigInt(Number(value)) : value));
  for (const row of statement.iterate(...bound)) {
    rows.push(Object.values(row).map(plain));
    if (rows.length < batch) continue;
    yield { rows };
    rows = [];
  }
  if (rows.length > 0) yield { rows };
}

/** Numbers that JavaScript cannot hold, and bytes, become text. */
function plain(value: SQLOutputValue): QueryValue {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  return value;
}

function describeError(error: unknown): RemoteError {
  if (error instanceof MinutebookError && error.code === 'conflict')
    return { code: error.code, message: error.message };
  if (!(error instanceof Error) || !('errcode' in error || 'code' in error)) throw error;
  const advice = 'Queries are read-only; `minutebook query` without SQL lists the tables.';
  return { code: 'bad_args', message: `The query cannot be run: ${error.message}. ${advice}` };
}

let parts: Generator<Answer, undefined> | undefined;

/** The parent fetches each part, so rows do not pile up when it is slow. Only the first call has the query. */
function next(query: Query | null): { part: Answer | undefined; milliseconds: number } {
  const started = performance.now();
  if (query) parts = answer(query);
  return { part: parts?.next().value, milliseconds: performance.now() - started };
}
export type QueryMethods = { next: typeof next };

serve({ next }, { describeError });
