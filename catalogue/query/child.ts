// Child process that reads SQL from standard input and writes rows to standard output, so a query can be
// killed.

import type { SQLOutputValue } from 'node:sqlite';
import { text } from 'node:stream/consumers';
import { openForReading } from '../database.ts';
import type { QueryMessage, QueryValue } from './messages.ts';
import { restrictToReads } from './permissions.ts';

/** Rows per message: small enough to stop promptly, large enough to limit overhead. */
const batch = 200;

/** Maximum length of a value or statement; longer ones are a mistake or an attack. */
const longestValue = 16_000_000;

function send(message: QueryMessage): Promise<void> {
  return new Promise((written) => process.stdout.write(`${JSON.stringify(message)}\n`, () => written()));
}

async function answer(file: string, { sql, parameters }: { sql: string; parameters: QueryValue[] }): Promise<void> {
  const db = openForReading(file);
  db.limits.length = longestValue;
  restrictToReads(db);
  const statement = db.prepare(sql);
  statement.setReadBigInts(true);
  statement.setReturnArrays(true);
  await send({ columns: statement.columns().map(({ name }) => name) });
  let rows: QueryValue[][] = [];
  // A number would be bound as REAL, and 2010.0 does not equal the text '2010'.
  const bound = parameters.map((value) => (Number.isSafeInteger(value) ? BigInt(Number(value)) : value));
  for (const row of statement.iterate(...bound)) {
    rows.push(Object.values(row).map(plain));
    if (rows.length < batch) continue;
    await send({ rows });
    rows = [];
  }
  if (rows.length > 0) await send({ rows });
  await send({ end: true });
}

/** Numbers that JavaScript cannot hold, and bytes, become text. */
function plain(value: SQLOutputValue): QueryValue {
  if (typeof value === 'bigint') return Number.isSafeInteger(Number(value)) ? Number(value) : String(value);
  if (value instanceof Uint8Array) return Buffer.from(value).toString('hex');
  if (typeof value === 'number' && !Number.isFinite(value)) return String(value);
  return value;
}

try {
  await answer(process.argv[2] ?? '', JSON.parse(await text(process.stdin)));
} catch (error) {
  if (!(error instanceof Error) || !('errcode' in error || 'code' in error)) throw error;
  await send({ problem: error.message });
}
