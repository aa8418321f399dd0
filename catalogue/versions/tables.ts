// Copies the arrivals of files and the stored lists of versions into the full catalogue.
import type { DatabaseSync } from 'node:sqlite';
import type { Store } from '#pipeline/store/objects/store.ts';
import { readArrivals, readWhereabouts } from '#pipeline/store/records/arrivals.ts';
import { rowsOf } from '../check-up/rows.ts';
import { choicesIn, noVersions, type StoredVersions } from './repository.ts';

export const versionDefinitions: readonly string[] = [
  // As `Arrival` describes them.
  `CREATE TABLE link_arrivals (file TEXT NOT NULL, kind TEXT NOT NULL, place TEXT NOT NULL, name TEXT NOT NULL,
    run TEXT NOT NULL, delivery TEXT NOT NULL, time TEXT NOT NULL, saved TEXT, PRIMARY KEY (file, kind, place)) STRICT`,
  // What a document prints, where a person has given another value.
  'CREATE TABLE link_printed (document TEXT PRIMARY KEY, date TEXT, body TEXT) STRICT',
  'CREATE TABLE link_stored_versions (json TEXT NOT NULL) STRICT',
  // `later` is the last of the files that have taken each other's place.
  `CREATE TABLE link_successions (earlier TEXT NOT NULL, later TEXT NOT NULL, is_sure INTEGER NOT NULL,
    PRIMARY KEY (earlier, later)) STRICT`,
];

/** An SQL expression: when the run started that first brought the file of a document. Empty if that is unknown. */
export const arrivalOf = (document: string): string =>
  `coalesce((SELECT min(run) FROM link_arrivals WHERE file = ${document}.file_id), '')`;

/** Call it when the rows of the `incoming` documents are written. */
export async function writeArrivals(db: DatabaseSync, store: Store, incoming: readonly string[]): Promise<void> {
  const filesSql = 'SELECT DISTINCT coalesce(file_id, id) AS file FROM documents';
  const sql = `${filesSql} WHERE id IN (SELECT value FROM json_each(?))`;
  const files = rowsOf<{ file: string }>(db, sql, JSON.stringify(incoming)).map(({ file }) => file);
  const arrivals = files.length > 0 ? await readArrivals(store, files) : [];
  const whereabouts = await readWhereabouts(store, arrivals);
  db.prepare(
    `DELETE FROM link_arrivals WHERE file IN (SELECT value FROM json_each(?)) OR file NOT IN (${filesSql})`,
  ).run(JSON.stringify(files));
  const add = db.prepare('INSERT OR IGNORE INTO link_arrivals VALUES (?, ?, ?, ?, ?, ?, ?, ?)');
  for (const arrival of arrivals) {
    const { file, kind, place, name, run, delivery, time } = arrival;
    add.run(file, kind, place, name, run, delivery, time, whereabouts.get(arrival)?.saved ?? null);
  }
}

export function storedVersionsIn(db: DatabaseSync): StoredVersions {
  const row = db.prepare('SELECT json FROM link_stored_versions').get();
  return row ? JSON.parse(String(row.json)) : noVersions;
}

/** Returns the ids of the documents that are replaced, ordered or told apart in another way than before. */
export function writeStoredVersions(db: DatabaseSync, stored: StoredVersions): string[] {
  const changed = new Set(choicesIn(stored)).symmetricDifference(new Set(choicesIn(storedVersionsIn(db))));
  db.exec('DELETE FROM link_stored_versions');
  db.prepare('INSERT INTO link_stored_versions VALUES (?)').run(JSON.stringify(stored));
  return [...changed].flatMap((choice) => choice.split(',').slice(1));
}
