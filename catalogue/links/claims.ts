// Keeps the claim of each amount, so that linking compares plain values and reads no text.
import type { DatabaseSync } from 'node:sqlite';
import { claimsOf } from '#extractors/assemble/same/record-claims.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { DocumentRows } from '../rows/record-rows.ts';

export const claimsDefinition =
  'CREATE TABLE link_claims (amount TEXT PRIMARY KEY REFERENCES amounts(id) ON DELETE CASCADE, claim TEXT NOT NULL) STRICT';

export function claimWriter(db: DatabaseSync): (record: MinutesRecord, rows: DocumentRows) => void {
  const insert = db.prepare('INSERT INTO link_claims VALUES (?, ?)');
  return (record, { amounts: rows }) => {
    if (rows.length === 0) return;
    const claims = claimsOf(record, lexiconFor(record.language));
    // The rows are in the order of the record.
    const amounts = record.items.flatMap(({ decisions }) => decisions.flatMap((decision) => decision.amounts));
    for (const [at, amount] of amounts.entries())
      if (claims.has(amount)) insert.run(rows[at]?.id ?? null, JSON.stringify(claims.get(amount)));
  };
}
