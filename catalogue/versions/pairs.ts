// Remembers the candidates that are ruled out. In a body that meets often, many meetings have another a year later.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import type { Candidate } from './candidates.ts';
import type { VersionReader } from './reading.ts';

/** The candidates of the last linking. One is open unless its sign is `year` and its meetings have other attendees. */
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

const haveOtherAttendees = ({ attendeesOf }: VersionReader, one: string, other: string): boolean =>
  attendeesOf(one).symmetricDifference(attendeesOf(other)).size > 0;

/** The documents of the candidates that needed a verdict last time. */
export const inOpenPairs = (db: DatabaseSync): string[] =>
  rowsOf<Pair>(db, 'SELECT * FROM link_pairs WHERE is_open').flatMap(({ earlier, later }) => [earlier, later]);

/** Stores the candidates among the documents with these `ids`, and returns those that need a verdict. */
export function openCandidates(
  db: DatabaseSync,
  reader: VersionReader,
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
    const isOpen = sign !== 'year' || (stored !== 0 && !haveOtherAttendees(reader, earlier, later));
    known.delete(earlier + later);
    if (stored !== Number(isOpen)) write.run(earlier, later, Number(isOpen));
    return isOpen;
  });
  const remove = db.prepare('DELETE FROM link_pairs WHERE earlier = ? AND later = ?');
  for (const { earlier, later } of known.values()) remove.run(earlier, later);
  return open;
}

/** For the same candidates as last time. A verdict also reads the standing wording of its documents' bodies. */
export function haveSameVerdicts(db: DatabaseSync, reader: VersionReader): boolean {
  const inSameBody = db.prepare(
    `SELECT 1 FROM link_pairs CROSS JOIN meetings m ON m.id IN (earlier, later)
      WHERE is_open AND +m.body_id IN (SELECT body_id FROM meetings WHERE id IN ${rewritten})`,
  );
  return (
    inSameBody.get() === undefined &&
    rowsOf<Pair>(db, `SELECT * ${ofRewritten}`).every(
      ({ earlier, later, is_open }) => !is_open && haveOtherAttendees(reader, earlier, later),
    )
  );
}
