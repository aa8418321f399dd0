// Copies the order in which files arrived, and the stored successions, into the full catalogue.
import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { readSuccessions } from '../../pipeline/store/edits/successions.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { arrivalsIn, attemptsIn } from '../../pipeline/store/records/arrivals.ts';
import type { Changes } from '../changes.ts';
import { limits } from '../limits.ts';
import { readAhead } from '../read-ahead.ts';

/** An arrival may be logged before its file has a row. `place` and `name` are digests. */
export const successionDefinitions: readonly string[] = [
  'CREATE TABLE link_runs (key TEXT PRIMARY KEY, size INTEGER NOT NULL) STRICT',
  `CREATE TABLE link_arrivals (file TEXT NOT NULL, place TEXT NOT NULL, name TEXT NOT NULL, run TEXT NOT NULL,
    time TEXT NOT NULL, is_queued INTEGER NOT NULL, PRIMARY KEY (file, place)) STRICT`,
  // For each file, the first attempt that read it, and the first that did not.
  `CREATE TABLE link_attempts (file TEXT NOT NULL, is_read INTEGER NOT NULL, run TEXT NOT NULL, time TEXT NOT NULL,
    PRIMARY KEY (file, is_read)) STRICT`,
  'CREATE TABLE link_stored_successions (earlier TEXT NOT NULL, later TEXT NOT NULL) STRICT',
  `CREATE TABLE link_successions (earlier TEXT NOT NULL, later TEXT NOT NULL, is_sure INTEGER NOT NULL,
    PRIMARY KEY (earlier, later)) STRICT`,
];

/** An SQL expression: when the run started that first brought the file of a document. Empty if no log says so. */
export const arrivalOf = (document: string): string =>
  `coalesce((SELECT min(run) FROM link_arrivals WHERE file = ${document}.file_id), '')`;

const digestOf = (text: string): string => hash('sha256', text).slice(0, 16);

export async function writeSuccessionEvidence(db: DatabaseSync, store: Store, changes: Changes): Promise<void> {
  const stored = await readSuccessions(store);
  db.exec('DELETE FROM link_stored_successions');
  const add = db.prepare('INSERT INTO link_stored_successions VALUES (?, ?)');
  for (const { earlier, later } of stored) add.run(earlier, later);
  for (const table of ['link_arrivals', 'link_attempts'])
    db.prepare(`DELETE FROM ${table} WHERE file IN (SELECT value FROM json_each(?))`).run(
      JSON.stringify(changes.removed),
    );
  const wasUnread = db.prepare('SELECT 1 FROM link_attempts WHERE file = ? GROUP BY file HAVING NOT max(is_read)');
  // A known file that arrives in another place gets a further name.
  if (changes.added.length > 0 || changes.changed.some(({ id, nameKeys }) => nameKeys ?? wasUnread.get(id)))
    await writeArrivals(db, store);
}

/** Reads only the logs that are new or have grown. */
async function writeArrivals(db: DatabaseSync, store: Store): Promise<void> {
  const isRead = db.prepare('SELECT 1 FROM link_runs WHERE key = ? AND size = ?');
  const logs = (await Array.fromAsync(store.list('runs/'))).filter(({ key, size }) => !isRead.get(key, size));
  const markRead = db.prepare('INSERT OR REPLACE INTO link_runs VALUES (?, ?)');
  const add = db.prepare(
    `INSERT INTO link_arrivals VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT DO UPDATE SET name = excluded.name, run = excluded.run, time = excluded.time, is_queued = excluded.is_queued
      WHERE excluded.time < time`,
  );
  const addAttempt = db.prepare(
    `INSERT INTO link_attempts VALUES (?, ?, ?, ?)
      ON CONFLICT DO UPDATE SET run = excluded.run, time = excluded.time WHERE excluded.time < time`,
  );
  const read = ({ key }: { key: string }) => Promise.all([arrivalsIn(store, key), attemptsIn(store, key)]);
  for await (const [log, [arrivals, attempts]] of readAhead(logs, limits.concurrentReads, read)) {
    for (const { file, isRead, run, time } of attempts) addAttempt.run(file, Number(isRead), run, time);
    for (const { file, place, relative, run, time, isQueued } of arrivals)
      add.run(file, digestOf(place), digestOf(relative), run, time, Number(isQueued));
    markRead.run(log.key, log.size);
  }
}
