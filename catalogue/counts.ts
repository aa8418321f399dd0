// Counts the rows of each catalogue table.
import type { DatabaseSync } from 'node:sqlite';
import { tables } from './tables/tables.ts';
import { isHeld } from './tables/views.ts';

/** By table, in the order of `tables`. */
export function rowCounts(db: DatabaseSync): Readonly<Record<string, number>> {
  return Object.fromEntries(
    tables.map(({ name }) => [name, Number(db.prepare(`SELECT count(*) AS n FROM ${name}`).get()?.n ?? 0)]),
  );
}

const superseded = 'meeting IN (SELECT id FROM meetings WHERE NOT preferred)';
const supersededItem = `item IN (SELECT id FROM items WHERE ${superseded})`;

/** Conditions for the rows that repeat another document, by the column that names their owner. */
const repeated: Readonly<Record<string, string>> = {
  meeting_key: `id <> meeting_key OR id IN (SELECT d.id FROM documents d WHERE NOT ${isHeld('d')})`,
  meeting: superseded,
  item: supersededItem,
  decision: `decision IN (SELECT id FROM decisions WHERE ${supersededItem})`,
  vote: `vote IN (SELECT id FROM votes WHERE ${supersededItem})`,
};

/** The same, with each meeting counted once and without the facts of superseded versions. */
export function preferredCounts(db: DatabaseSync): Readonly<Record<string, number>> {
  const counts = { ...rowCounts(db) };
  for (const { name, columns } of tables) {
    const [, condition] = Object.entries(repeated).find(([column]) => columns[column]?.nullable === false) ?? [];
    if (condition !== undefined)
      counts[name] =
        (counts[name] ?? 0) - Number(db.prepare(`SELECT count(*) AS n FROM ${name} WHERE ${condition}`).get()?.n);
  }
  return counts;
}
