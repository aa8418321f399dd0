// Recomputes the bodies, versions, people and cases that a change affects.
import type { DatabaseSync } from 'node:sqlite';
import { resolveBodies } from './bodies/resolution.ts';
import { type Placement, writeBodies } from './bodies/writing.ts';
import { writeCases } from './case-writing.ts';
import { editBodies } from './edits/bodies.ts';
import type { LinkEdit } from './edits/repository.ts';
import { linkAcrossBodies, writePeople } from './people-writing.ts';
import { readSignatures } from './signature.ts';
import { textOrNull } from './values.ts';
import { writeVersions } from './version-writing.ts';

/**
 * Links depend only on the documents and the edits, never on the order or number of updates. `stale` lists where
 * meetings were deleted; new and moved meetings are detected here.
 */
export function relink(db: DatabaseSync, edits: readonly LinkEdit[], stale: readonly Placement[] = []): void {
  const affected = [...stale, ...writeBodies(db, editBodies(resolveBodies(readSignatures(db)), edits))];
  const distinct = (column: string): string[] =>
    [...new Set(affected.flatMap((row) => textOrNull(row[column]) ?? []))].sort();
  unlinkMoved(db, distinct('id'));
  writeVersions(db, affected);
  for (const body of distinct('body_id')) writePeople(db, body, edits);
  for (const scope of distinct('scope')) {
    linkAcrossBodies(db, scope);
    writeCases(db, scope);
  }
}

/** A meeting that lost its body or scope is visited by no later step. */
function unlinkMoved(db: DatabaseSync, meetings: readonly string[]): void {
  const without = (column: string): string =>
    `meeting IN (SELECT id FROM meetings WHERE ${column} IS NULL AND id IN (SELECT value FROM json_each(?)))`;
  const items = `SELECT id FROM items WHERE ${without('scope')}`;
  for (const sql of [
    `UPDATE ballots SET person = NULL WHERE attendance IN (SELECT id FROM attendance WHERE ${without('body_id')})`,
    `UPDATE attendance SET person = NULL, person_reason = NULL WHERE ${without('body_id')}`,
    `UPDATE items SET case_id = NULL, case_reason = NULL WHERE ${without('scope')}`,
    `UPDATE history SET earlier_item = NULL, link_reason = NULL WHERE item IN (${items})`,
    `UPDATE referrals SET next_item = NULL, link_reason = NULL WHERE item IN (${items})`,
  ])
    db.prepare(sql).run(JSON.stringify(meetings));
}
