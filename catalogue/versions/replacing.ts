// Works out which documents have taken the place of others, by the stored lists and by how new files have arrived.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import type { Placement } from '../links/bodies/writing.ts';
import { rules } from '../links/rules.ts';
import { memoised } from '../memoised.ts';
import { type Arrived, byArrival, candidatesAmong, readArrived, readShared } from './candidates.ts';
import { overlapOf } from './comparison.ts';
import { judge } from './judge.ts';
import { byLabels, byPrecedence } from './order.ts';
import { inOpenPairs, openCandidates } from './pairs.ts';
import { versionColumns, versionReader } from './reading.ts';
import { idsIn, orderedIn, replacedIn } from './repository.ts';
import { storedVersionsIn } from './tables.ts';

interface Pair {
  readonly earlier: string;
  readonly later: string;
}

interface Link extends Pair {
  /** 0 in doubt, 1 by the evidence, and 2 by an answer in the check-up, which can be undone. */
  readonly is_sure: number;
}

/** What people have said about two documents, by their ids. */
export interface Said {
  areCopies(one: string, other: string): boolean;
  areApart(one: string, other: string): boolean;
}

/** Returns the placements of the documents whose links have changed. */
export function writeSuccessions(db: DatabaseSync, affected: readonly Placement[], said: Said): Placement[] {
  const linesOf = (links: readonly Link[]): Set<string> =>
    new Set(links.map(({ earlier, later, is_sure }) => `${earlier} ${later} ${is_sure}`));
  const links = findLinks(db, affected, said);
  const changed = linesOf(links).symmetricDifference(linesOf(rowsOf(db, 'SELECT * FROM link_successions')));
  if (changed.size === 0) return [];
  db.exec('DELETE FROM link_successions');
  const add = db.prepare('INSERT INTO link_successions VALUES (?, ?, ?)');
  for (const { earlier, later, is_sure } of links) add.run(earlier, later, is_sure);
  return placementsOf(
    db,
    [...changed].flatMap((line) => line.split(' ', 2)),
  );
}

export const placementsOf = (db: DatabaseSync, ids: readonly string[]): Placement[] =>
  db
    .prepare('SELECT id, scope, body_id, date FROM meetings WHERE id IN (SELECT value FROM json_each(?))')
    .all(JSON.stringify(ids));

function findLinks(db: DatabaseSync, affected: readonly Placement[], { areCopies, areApart }: Said): Link[] {
  const [versions, shared] = [storedVersionsIn(db), readShared(db)];
  // The other organizations have no new candidates, and those that were ruled out stay so.
  const scopes = affected.map(({ scope }) => scope ?? null);
  const documents = readArrived(db, scopes, [...inOpenPairs(db), ...versions.lists.flatMap(idsIn)], shared);
  const byId = new Map(documents.map((each) => [each.id, each]));
  const select = db.prepare(
    `SELECT ${versionColumns}, m.date_source FROM meetings m JOIN documents d ON d.id = m.id WHERE m.id = ?`,
  );
  const reader = versionReader(db, replacedIn(versions));
  const rowOf = memoised((id) => select.get(id) ?? {});
  const versionOf = memoised((id) => reader.versionOf(rowOf(id)));
  const haveOwnDates = ({ earlier, later }: Pair): boolean =>
    rowOf(earlier).date !== rowOf(later).date &&
    [earlier, later].every((id) => ['metadata', 'correction'].includes(String(rowOf(id).date_source)));
  const ordered = new Set(orderedIn(versions));
  const stored = versions.lists
    .flatMap((list) => list.versions.map(({ id, replacedBy = '' }) => ({ earlier: id, later: replacedBy })))
    .filter(({ earlier, later }) => byId.has(earlier) && byId.has(later));
  const known = new Set(stored.flatMap(({ earlier, later }) => [earlier + later, later + earlier]));
  const replaced = new Set(stored.map(({ earlier }) => earlier));
  const areAlike = (one: string, other: string): boolean =>
    overlapOf(versionOf(one), versionOf(other)).ofLonger >= rules.sameText;
  const judged = openCandidates(db, areAlike, [...byId.keys()], candidatesAmong(db, documents, shared)).flatMap(
    (candidate) => {
      const [earlier, later] = [candidate.earlier.id, candidate.later.id];
      const found = known.has(earlier + later) ? null : judge(versionOf(later), versionOf(earlier), candidate);
      if (found === null) return [];
      const verdict = found.reason === null ? 'doubt' : 'successor';
      // They lie in different places, so a draft that came later has not taken the place of its minutes.
      const order = candidate.sign === 'print' ? byPrecedence : candidate.sign === 'text' && found.reason && byLabels;
      if (!order || order(versionOf(earlier), versionOf(later)) >= 0) return { earlier, later, verdict };
      replaced.add(later);
      return { earlier: later, later: earlier, verdict };
    },
  );
  const { sure = [], doubtful = [] } = Object.groupBy(
    [...stored.map((pair) => ({ ...pair, verdict: 'successor' })), ...judged],
    (pair) =>
      (pair.verdict === 'successor' && (ordered.has(pair.earlier) || !haveOwnDates(pair))) ||
      areCopies(pair.earlier, pair.later)
        ? 'sure'
        : 'doubtful',
  );
  // The files of one run have no order of arrival.
  for (const { earlier, later } of sure)
    if (byId.get(earlier)?.run === byId.get(later)?.run && !replaced.has(later)) replaced.add(earlier);
  const heads = new Map<string, string>();
  const chains = chainsOf(sure, areApart);
  for (const chain of new Set(chains.values())) {
    const inOrder = chain.flatMap((id): Arrived | [] => byId.get(id) ?? []).sort(byArrival);
    // The stored list outweighs the order of arrival: a person may have chosen, or a removed file may have come back.
    const head = inOrder.findLast(({ id }) => !replaced.has(id)) ?? inOrder.at(-1);
    for (const id of chain) heads.set(id, head?.id ?? id);
  }
  const declared = new Set(sure.flatMap(({ earlier, verdict }) => (verdict === 'doubt' ? heads.get(earlier) : [])));
  const headOf = (id: string): string => heads.get(id) ?? id;
  const links = [
    ...Array.from(heads, ([earlier, later]) => ({ earlier, later, is_sure: declared.has(later) ? 2 : 1 })),
    ...doubtful
      .filter(({ earlier, later }) => !areApart(earlier, later))
      .map(({ earlier, later }) => ({ earlier: headOf(earlier), later: headOf(later), is_sure: 0 })),
  ].filter(({ earlier, later }) => earlier !== later);
  return [...new Map(links.map((link) => [link.earlier + link.later, link])).values()];
}

/** By id, all the ids that the pairs connect it with. A pair is left out if it would connect two that are apart. */
function chainsOf(pairs: readonly Pair[], areApart: Said['areApart']): Map<string, string[]> {
  const chains = new Map<string, string[]>();
  for (const { earlier, later } of pairs) {
    const [own, others] = [chains.get(earlier) ?? [earlier], chains.get(later) ?? [later]];
    if (own === others || own.some((one) => others.some((other) => areApart(one, other)))) continue;
    const joined = [...own, ...others];
    for (const id of joined) chains.set(id, joined);
  }
  return chains;
}
