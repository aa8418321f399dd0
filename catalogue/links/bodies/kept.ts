// Spares filing all meetings again when documents are written again with the same signatures.
import type { DatabaseSync } from 'node:sqlite';
import { isDeepStrictEqual } from 'node:util';
import { insertInto } from '../../inserts.ts';
import { meetingBodies } from '../../tables/meetings.ts';
import { isHeld } from '../../tables/views.ts';
import { readSignatures, type Signature } from '../signature.ts';

/** Begins the keys in `catalogue_info` that list the meetings of which the last filing has loaded a detail. */
const keyPrefix = 'filed by ';

/** Two meetings with one beginning only cause a needless filing. */
const shortId = (id: string): string => `${id.slice(0, 8)},`;

/** Calls `file` with all signatures, and stores which of their details it has loaded. */
export function withSignatures<Result>(db: DatabaseSync, file: (signatures: Signature[]) => Result): Result {
  const loaded = new Map<string, Set<string>>();
  const result = file(
    readSignatures(db, undefined, (detail, id) =>
      loaded.set(detail, (loaded.get(detail) ?? new Set<string>()).add(id)),
    ),
  );
  db.prepare('DELETE FROM catalogue_info WHERE key GLOB ?').run(`${keyPrefix}*`);
  const add = db.prepare('INSERT INTO catalogue_info VALUES (?, ?)');
  for (const [detail, ids] of loaded) add.run(keyPrefix + detail, Array.from(ids, shortId).join(''));
  return result;
}

/** Without the details that the last filing has not loaded: with all else the same, the next would not either. */
function inputsOf(db: DatabaseSync, ids: readonly string[]): unknown {
  const wasLoaded = db.prepare('SELECT 1 FROM catalogue_info WHERE key = ? AND instr(value, ?)');
  const held = db.prepare(`SELECT ${isHeld('d')} AS held FROM documents d WHERE id = ?`);
  return readSignatures(db, ids).map((signature) => [
    held.get(signature.id)?.held,
    Object.entries(signature).map(([name, value]) =>
      typeof value === 'function' ? wasLoaded.get(keyPrefix + name, shortId(signature.id)) && value() : value,
    ),
  ]);
}

/** Call it before the documents are deleted. Its result files them as they were, unless their signatures have changed. */
export function keepFiling(db: DatabaseSync, ids: readonly string[]): () => boolean {
  const before = inputsOf(db, ids);
  const rowsOf = (sql: string) => db.prepare(`${sql} IN (SELECT value FROM json_each(?))`).all(JSON.stringify(ids));
  const places = rowsOf('SELECT id, scope, body_id, body_reason FROM meetings WHERE id');
  const answers = rowsOf('SELECT meeting, answer, default_currency FROM link_signatures WHERE meeting');
  const bodies = rowsOf('SELECT * FROM meeting_bodies WHERE meeting');
  return () => {
    if (!isDeepStrictEqual(inputsOf(db, ids), before)) return false;
    const place = db.prepare(
      'UPDATE meetings SET (scope, body_id, body_reason) = (:scope, :body_id, :body_reason) WHERE id = :id',
    );
    const answer = db.prepare(
      'UPDATE link_signatures SET (answer, default_currency) = (:answer, :default_currency) WHERE meeting = :meeting',
    );
    for (const row of places) place.run(row);
    for (const row of answers) answer.run(row);
    insertInto(db, meetingBodies)(bodies);
    return true;
  };
}
