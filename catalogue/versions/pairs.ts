// Remembers the candidates that are ruled out. A matter that returns brings its sentences to many meetings.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import type { Candidate } from './candidates.ts';

/** The candidates of the last linking. One is open unless its sign is `text` and most of that differs. */
export const pairDefinitions: readonly string[] = [
  `CREATE TABLE link_pairs (earlier TEXT NOT NULL, later TEXT NOT NULL, is_open INTEGER NOT NULL,
    PRIMARY KEY (earlier, later)) STRICT, WITHOUT ROWID`,
  'CREATE INDEX link_pairs_later ON link_pairs(later)',
  'CREATE INDEX link_pairs_open ON link_pairs(earlier) WHERE is_open',
];

interface Pair {
  readonly earlier: string;
  readonly later: string;
  readonly is_open: number;
}

const rewritten = '(SELECT meeting FROM link_changes WHERE intact NOT NULL)';
const ofRewritten = `FROM link_pairs WHERE earlier IN ${rewritten} OR later IN ${rewritten}`;

/** The documents of the candidates that needed a verdict last time. */
export const inOpenPairs = (db: DatabaseSync): string[] =>
  rowsOf<Pair>(db, 'SELECT * FROM link_pairs WHERE is_open').flatMap(({ earlier, later }) => [earlier, later]);

/** Stores the candidates among the documents with these `ids`, and returns those that need a verdict. */
export function openCandidates(
  db: DatabaseSync,
  areAlike: (one: string, other: string) => boolean,
  ids: readonly string[],
  candidates: readonly Candidate[],
): Candidate[] {
  db.exec(`DELETE ${ofRewritten}`);
  const among = 'IN (SELECT value FROM json_each(?1))';
  const pairs = rowsOf<Pair>(
    db,
    `SELECT * FROM link_pairs WHERE earlier ${among} AND +later ${among}`,
    JSON.stringify(ids),
  );
  const known = new Map(pairs.map((pair) => [pair.earlier + pair.later, pair]));
  const write = db.prepare('INSERT OR REPLACE INTO link_pairs VALUES (?, ?, ?)');
  const open = candidates.filter(({ earlier: { id: earlier }, later: { id: later }, sign }) => {
    const stored = known.get(earlier + later)?.is_open;
    const isOpen = sign !== 'text' || (stored !== 0 && areAlike(earlier, later));
    known.delete(earlier + later);
    if (stored !== Number(isOpen)) write.run(earlier, later, Number(isOpen));
    return isOpen;
  });
  const remove = db.prepare('DELETE FROM link_pairs WHERE earlier = ? AND later = ?');
  for (const { earlier, later } of known.values()) remove.run(earlier, later);
  return open;
}

/** For the same candidates as last time. A verdict also reads the standing wording of its documents' bodies. */
export function haveSameVerdicts(db: DatabaseSync): boolean {
  const inSameBody = db.prepare(
    `SELECT 1 FROM link_pairs CROSS JOIN meetings m ON m.id IN (earlier, later)
      WHERE is_open AND +m.body_id IN (SELECT body_id FROM meetings WHERE id IN ${rewritten})`,
  );
  return inSameBody.get() === undefined && db.prepare(`SELECT 1 ${ofRewritten}`).get() === undefined;
}
