// Relinks the items, readings and sums that share a key with a change, one scope at a time.
import type { DatabaseSync } from 'node:sqlite';
import { countSums } from '../amount-writing.ts';
import { writeCases, writeChoices, writeMentions } from '../case-writing.ts';
import { type ItemEdit, itemEdits } from '../edits/matters.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { writePassages } from '../passage-writing.ts';
import { writeTreatments } from '../treatment-writing.ts';
import { type ItemChanges, indexItems } from './changes.ts';
import { type ItemIndex, itemsOf, openItemIndex } from './item-index.ts';
import { caseKeysOf, type IndexedItem, key, keysWith, mark } from './items.ts';
import { choicesReached, treatmentsReached, withConnected, withKeys } from './reach.ts';
import { writeAllSums, writeChangedSums } from './sums.ts';

/** Items that are linked with one index, which keeps all that they read. */
const batchSize = 10_000;

/** Call it when the meetings have their bodies and versions. */
export function relinkBusiness(db: DatabaseSync, linkEdits: readonly LinkEdit[]): void {
  const edits = itemEdits(db, linkEdits);
  const changes = indexItems(db, edits);
  if (db.prepare('SELECT 1 FROM link_changes').get() === undefined) return;
  const superseded = unlinkUnindexed(db);
  for (const [scope, own] of changes)
    if (own.isWhole) linkScope(db, scope, edits);
    else linkChanges(db, scope, own, edits);
  for (const [scope, items] of superseded) {
    const measures = db.prepare('SELECT measure FROM decisions WHERE item IN (SELECT value FROM json_each(?))');
    writePassages(
      db,
      scope,
      Array.from(measures.all(JSON.stringify(items)), ({ measure }) => String(measure)),
    );
    countSums(db, scope, { open: new Set(items), others: [], ties: [] }).write();
  }
  writePassages(db, null);
  countSums(db, null).write();
  db.exec('DELETE FROM link_changes');
}

/** Removes the links of the noted meetings that are superseded or have no scope. Returns the items of those with one. */
function unlinkUnindexed(db: DatabaseSync): Map<string, string[]> {
  const from = `FROM link_changes c CROSS JOIN meetings m ON m.id = c.meeting CROSS JOIN items i ON i.meeting = m.id
    WHERE (+m.scope IS NULL OR NOT m.preferred)`;
  db.exec(
    `UPDATE items SET case_id = NULL, case_reason = NULL, next_item = NULL, next_reason = NULL WHERE id IN (SELECT i.id ${from});
    UPDATE history SET earlier_item = NULL, link_reason = NULL WHERE item IN (SELECT i.id ${from});
    UPDATE referrals SET next_item = NULL, link_reason = NULL WHERE item IN (SELECT i.id ${from})`,
  );
  const rows = db.prepare(
    `SELECT m.scope, json_group_array(i.id) AS ids ${from} AND +m.scope NOT NULL GROUP BY +m.scope`,
  );
  return new Map(rows.all().map(({ scope, ids }) => [String(scope), JSON.parse(String(ids))]));
}

function linkScope(db: DatabaseSync, scope: string, edits: readonly ItemEdit[]): void {
  const idsOf = (sql: string): string[] => Array.from(db.prepare(sql).all(scope), ({ id }) => String(id));
  const keyed = (condition: string): string =>
    `SELECT item AS id, day FROM link_keys WHERE scope = ?1 AND ${condition}`;
  const starting = (start: string): string => keyed(`key >= '${start}' AND key < '${start.trimEnd()}!'`);
  const having = (condition: string): string =>
    `SELECT i.id, unixepoch(m.date) / 86400 AS day FROM meetings m CROSS JOIN items i ON i.meeting = m.id
      WHERE m.scope = ?1 AND m.preferred AND (${condition})`;
  const inBatches = (ids: readonly string[], write: (index: ItemIndex, items: IndexedItem[]) => unknown): void => {
    for (let at = 0; at < ids.length; at += batchSize) {
      const index = openItemIndex(db, scope);
      write(index, itemsOf(index, ids.slice(at, at + batchSize)));
    }
  };
  const hasStep =
    'EXISTS (SELECT 1 FROM link_steps WHERE item = i.id) OR EXISTS (SELECT 1 FROM link_steps WHERE target = i.id)';
  inBatches(idsOf(`${starting(key.mention)} GROUP BY item ORDER BY day`), (index, items) =>
    writeMentions(db, scope, index, items),
  );
  inBatches(idsOf(`${starting(key.title)} ORDER BY day`), writeChoices);
  const followed = new Set(
    idsOf(`${keyed(`key IN ('${mark.followed}', '${mark.edited}')`)} UNION ${starting(key.number)}
      UNION ${having(`i.next_reason NOT NULL OR ${hasStep}`)} ORDER BY day`),
  );
  inBatches(idsOf(keyed(`key = '${mark.laterReading}'`)), (index, items) => {
    for (const { id } of treatmentsReached(index, items)) followed.add(id);
  });
  inBatches([...followed], (index, items) => writeTreatments(db, index, items, edits));
  const keys = [key.number, key.measure, key.edit].map(starting).join(' UNION ');
  const open = new Set(idsOf(`${keys} UNION ${having(`i.case_reason NOT NULL OR ${hasStep}`)} ORDER BY day`));
  inBatches([...open], (index, items) => {
    const connected = [
      ...withConnected(
        index,
        items.filter(({ id }) => open.has(id)),
      ),
    ];
    for (const { id } of connected) open.delete(id);
    writeCases(db, scope, index, connected, edits);
  });
  db.prepare('DELETE FROM cases WHERE scope = ? AND NOT EXISTS (SELECT 1 FROM items WHERE case_id = cases.id)').run(
    scope,
  );
  writePassages(db, scope);
  writeAllSums(db, scope);
}

function linkChanges(db: DatabaseSync, scope: string, changes: ItemChanges, edits: readonly ItemEdit[]): void {
  const { versions, neighbours } = changes;
  const index = openItemIndex(db, scope);
  const touched = itemsOf(index, [...versions.map(({ id }) => id), ...neighbours]);
  const dates = versions.flatMap(({ date }) => (date === null ? [] : key.mention + date));
  const mentioned = itemsOf(index, writeMentions(db, scope, index, new Set([...touched, ...withKeys(index, dates)])));
  const chosen = itemsOf(index, writeChoices(index, new Set([...touched, ...choicesReached(index, versions)])));
  const waiting = new Set([...touched, ...mentioned, ...chosen, ...treatmentsReached(index, versions)]);
  const treated = itemsOf(index, writeTreatments(db, index, waiting, edits));
  const seeds = [...touched, ...mentioned, ...chosen, ...treated, ...withKeys(index, versions.flatMap(caseKeysOf))];
  const connected = [...withConnected(index, seeds)];
  writeCases(db, scope, index, connected, edits, versions);
  const measures = [...versions, ...connected].flatMap((item) => keysWith(item, key.passage));
  writePassages(
    db,
    scope,
    measures.map((name) => name.slice(key.passage.length)),
  );
  writeChangedSums(db, scope, index, versions, connected);
}
