// Writes which documents a later file has replaced, and of which that is in doubt.
import type { DatabaseSync } from 'node:sqlite';
import type { Succession } from '../../pipeline/store/edits/successions.ts';
import { rowsOf } from '../check-up/rows.ts';
import type { Placement } from '../links/bodies/writing.ts';
import { memoised } from '../memoised.ts';
import { type Arrived, byArrival, candidatesAmong, readArrived } from './candidates.ts';
import { type VersionReader, versionColumns } from './reading.ts';
import { verdictOn } from './verdict.ts';

interface Link extends Succession {
  /** 0 in doubt, 1 by the evidence, and 2 by a user's word, which can be undone and is therefore not stored. */
  readonly is_sure: number;
}

/** Returns the placements of the documents whose links have changed. `areCopies` is a user's word on two ids. */
export function writeSuccessions(
  db: DatabaseSync,
  reader: VersionReader,
  areCopies: (one: string, other: string) => boolean,
): Placement[] {
  const linesOf = (links: readonly Link[]): Set<string> =>
    new Set(links.map(({ earlier, later, is_sure }) => `${earlier} ${later} ${is_sure}`));
  const links = findLinks(db, reader, areCopies);
  const changed = linesOf(links).symmetricDifference(linesOf(rowsOf(db, 'SELECT * FROM link_successions')));
  if (changed.size === 0) return [];
  db.exec('DELETE FROM link_successions');
  const add = db.prepare('INSERT INTO link_successions VALUES (?, ?, ?)');
  for (const { earlier, later, is_sure } of links) add.run(earlier, later, is_sure);
  return db
    .prepare('SELECT id, scope, body_id, date FROM meetings WHERE id IN (SELECT value FROM json_each(?))')
    .all(JSON.stringify([...changed].flatMap((line) => line.split(' ', 2))));
}

function findLinks(
  db: DatabaseSync,
  reader: VersionReader,
  areCopies: (one: string, other: string) => boolean,
): Link[] {
  const documents = readArrived(db);
  const byId = new Map(documents.map((each) => [each.id, each]));
  const select = db.prepare(
    `SELECT ${versionColumns}, m.date_source FROM meetings m JOIN documents d ON d.id = m.id WHERE m.id = ?`,
  );
  const rowOf = memoised((id) => select.get(id) ?? {});
  const versionOf = memoised((id) => reader.versionOf(rowOf(id)));
  const areToldApart = ({ earlier, later }: Succession): boolean =>
    rowOf(earlier).date !== rowOf(later).date &&
    [earlier, later].every((id) => ['metadata', 'correction'].includes(String(rowOf(id).date_source)));
  const stored = rowsOf<Succession>(db, 'SELECT * FROM link_stored_successions').filter(
    ({ earlier, later }) => byId.has(earlier) && byId.has(later),
  );
  const known = new Set(stored.map(({ earlier, later }) => earlier + later));
  const judged = candidatesAmong(db, documents).flatMap((candidate) => {
    const [earlier, later] = [candidate.earlier.id, candidate.later.id];
    const verdict = known.has(earlier + later) ? null : verdictOn(candidate, versionOf(earlier), versionOf(later));
    return verdict ? { earlier, later, verdict } : [];
  });
  const { sure = [], doubtful = [] } = Object.groupBy(
    [...stored.map((pair) => ({ ...pair, verdict: 'successor' })), ...judged],
    (pair) =>
      (pair.verdict === 'successor' && !areToldApart(pair)) || areCopies(pair.earlier, pair.later)
        ? 'sure'
        : 'doubtful',
  );
  const replaced = new Set(stored.map(({ earlier }) => earlier));
  const heads = new Map<string, string>();
  for (const chain of chainsOf(sure)) {
    const inOrder = chain.flatMap((id): Arrived | [] => byId.get(id) ?? []).sort(byArrival);
    // A file that was removed and has come back is older than its new arrival says.
    const head = inOrder.findLast(({ id }) => !replaced.has(id)) ?? inOrder.at(-1);
    for (const id of chain) heads.set(id, head?.id ?? id);
  }
  const declared = new Set(sure.flatMap(({ earlier, verdict }) => (verdict === 'doubt' ? heads.get(earlier) : [])));
  const headOf = (id: string): string => heads.get(id) ?? id;
  const links = [
    ...Array.from(heads, ([earlier, later]) => ({ earlier, later, is_sure: declared.has(later) ? 2 : 1 })),
    ...doubtful.map(({ earlier, later }) => ({ earlier: headOf(earlier), later: headOf(later), is_sure: 0 })),
  ].filter(({ earlier, later }) => earlier !== later);
  return [...new Map(links.map((link) => [link.earlier + link.later, link])).values()];
}

/** The ids that the pairs connect. */
function chainsOf(pairs: readonly Succession[]): string[][] {
  const chains = new Map<string, string[]>();
  for (const { earlier, later } of pairs) {
    const joined = [...new Set([earlier, later].flatMap((id) => chains.get(id) ?? id))];
    for (const id of joined) chains.set(id, joined);
  }
  return [...new Set(chains.values())];
}
