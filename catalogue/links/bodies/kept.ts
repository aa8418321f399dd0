// Spares filing the meetings of an organization again while their signatures stay the same.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { isDeepStrictEqual } from 'node:util';
import { insertInto } from '#catalogue/inserts.ts';
import { meetingBodies } from '#catalogue/tables/meetings.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { readSignatures, type Signature } from '../signature.ts';
import type { Recall } from './resolution.ts';

/** Begins the keys in `catalogue_info` that list the meetings of which the last filing has loaded a detail. */
const keyPrefix = 'filed by ';

/** Begins those that hold how a domain or an organization was filed, or written. A digest of its inputs follows. */
const groupPrefix = 'filed as ';

/** Two meetings with one beginning only cause a needless filing. */
const shortId = (id: string): string => id.slice(0, 8);

/** Calls `file` with all signatures. It stores which of their details were loaded, and how each organization was filed. */
export function withSignatures<Result>(
  db: DatabaseSync,
  edits: unknown,
  file: (signatures: Signature[], recall: Recall) => Result,
): Result {
  const stored = (prefix: string): Map<string, string> => {
    const rows = db.prepare('SELECT key, value FROM catalogue_info WHERE key GLOB ?').all(`${prefix}*`);
    return new Map(rows.map(({ key, value }) => [String(key), String(value)]));
  };
  const [unused, loadedBefore] = [stored(groupPrefix), stored(keyPrefix)];
  const changes = db.prepare('SELECT meeting FROM link_changes WHERE intact NOT NULL').all();
  const rewritten = new Set(changes.map(({ meeting }) => meeting));
  const write = db.prepare('INSERT OR REPLACE INTO catalogue_info VALUES (?, ?)');
  const [loaded, recalled] = [new Map<string, Set<string>>(), new Set<string>()];
  const note = (key: string, id: string): unknown => loaded.set(key, (loaded.get(key) ?? new Set<string>()).add(id));
  const recall: Recall = (group, context, fileGroup) => {
    const key = groupPrefix + hash('sha256', JSON.stringify([group.map(({ id }) => id), context, edits]));
    const known = group.some(({ id }) => rewritten.has(id)) ? undefined : unused.get(key);
    unused.delete(key);
    if (known !== undefined) for (const { id } of group) recalled.add(shortId(id));
    const json = known ?? JSON.stringify(fileGroup());
    if (known === undefined) write.run(key, json);
    return JSON.parse(json);
  };
  const result = file(
    readSignatures(db, undefined, (detail, id) => note(keyPrefix + detail, shortId(id))),
    recall,
  );
  // What was recalled still rests on the details that were loaded for it.
  for (const [key, ids] of loadedBefore) for (const id of ids.split(',')) if (recalled.has(id)) note(key, id);
  const remove = db.prepare('DELETE FROM catalogue_info WHERE key = ?');
  for (const key of [...unused.keys(), ...loadedBefore.keys()]) remove.run(key);
  for (const [key, ids] of loaded) write.run(key, [...ids].join());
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
