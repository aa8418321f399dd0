// Settles the kinds of documents when all rows are written. Bodies, people and sums rest on them.
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { rowsOf } from '../check-up/rows.ts';
import { chooseKinds } from './choice.ts';
import { type KindEvidence, sharedKeys } from './evidence.ts';

interface Row {
  readonly id: string;
  readonly kind: DocumentKind;
  readonly evidence: string;
  readonly doubt: string | null;
}

const given = 'IN (SELECT value FROM json_each(?1))';

const comparedSql = sharedKeys
  .map(
    (key) => `SELECT document FROM link_kinds WHERE ${key} IN (SELECT ${key} FROM link_kinds WHERE document ${given})`,
  )
  .join(' UNION ');

/** The documents whose kinds may depend on these, which are among them. */
export const comparedWith = (db: DatabaseSync, ids: readonly string[]): string[] =>
  rowsOf<{ document: string }>(db, comparedSql, JSON.stringify(ids)).map(({ document }) => document);

/**
 * Stores the doubts of the `reached` documents, and returns those whose rows must be written again with another kind.
 * Public output takes all kinds from the full catalogue, which also knows the folders and the withheld text.
 */
export function settleKinds(
  db: DatabaseSync,
  reached: readonly string[],
  checked?: Checked,
): Map<string, DocumentKind> {
  const sql = 'SELECT id, kind, evidence, doubt FROM link_kinds JOIN documents ON id = document';
  const rows = checked
    ? rowsOf<Row>(db, sql)
    : rowsOf<Row>(db, `${sql} WHERE document IN (${comparedSql})`, JSON.stringify(reached));
  const isReached = new Set(reached);
  const evidence = rows.map((row): KindEvidence => JSON.parse(row.evidence));
  const chosen = checked ? undefined : chooseKinds(evidence);
  const update = db.prepare('UPDATE link_kinds SET doubt = ? WHERE document = ?');
  const changed = new Map<string, DocumentKind>();
  for (const [at, row] of rows.entries()) {
    if (chosen && !isReached.has(row.id)) continue;
    const own = chosen?.get(row.id);
    const kind = own?.kind ?? checked?.[row.id]?.filing?.kind ?? evidence[at]?.kind ?? row.kind;
    const doubt = own?.isDoubtful ? 'kind' : null;
    if (doubt !== row.doubt) update.run(doubt, row.id);
    if (kind !== row.kind) changed.set(row.id, kind);
  }
  return changed;
}
