// Settles the kinds of documents when all rows are written. Bodies, people and sums rest on them.
import type { DatabaseSync } from 'node:sqlite';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { rowsOf } from '../check-up/rows.ts';
import { chooseKinds } from './choice.ts';
import type { KindEvidence } from './evidence.ts';

interface Row {
  readonly id: string;
  readonly kind: DocumentKind;
  readonly evidence: string;
  readonly doubt: string | null;
}

/**
 * Stores the doubts, and returns the documents whose rows must be written again with another kind.
 * Public output takes the kinds of the full catalogue, which also knows the folders and the withheld text.
 */
export function settleKinds(db: DatabaseSync, checked?: Checked): Map<string, DocumentKind> {
  const rows = rowsOf<Row>(db, 'SELECT id, kind, evidence, doubt FROM link_kinds JOIN documents ON id = document');
  const evidence = rows.map((row): KindEvidence => JSON.parse(row.evidence));
  const chosen = checked ? undefined : chooseKinds(evidence);
  const update = db.prepare('UPDATE link_kinds SET doubt = ? WHERE document = ?');
  const changed = new Map<string, DocumentKind>();
  for (const [at, row] of rows.entries()) {
    const own = chosen?.get(row.id);
    const kind = own?.kind ?? checked?.[row.id]?.filing?.kind ?? evidence[at]?.kind ?? row.kind;
    const doubt = own?.isDoubtful ? 'kind' : null;
    if (doubt !== row.doubt) update.run(doubt, row.id);
    if (kind !== row.kind) changed.set(row.id, kind);
  }
  return changed;
}
