// Brings the index of items up to date with the meetings that were noted, and says which items have changed.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import { writeCurrencies } from '../currencies.ts';
import type { ItemEdit } from '../edits/matters.ts';
import { titleIndex } from '../title-index.ts';
import { documentOf, type IndexedItem, key, keysOf, mark, undated } from './items.ts';
import { itemReader } from './reading.ts';
import { noteMeetings } from './tables.ts';

/** Of one scope. */
export interface ItemChanges {
  /** True if all its items are to be linked. The lists are then incomplete. */
  isWhole: boolean;
  /** Each changed item as it was, and as it is. */
  readonly versions: IndexedItem[];
  /** The ids of the items that had a step to or from one of them. */
  readonly neighbours: string[];
}

/** With more, finding what they reach takes longer than linking all items. */
const maxVersions = 5_000;

/** Returns the changes by scope. */
export function indexItems(db: DatabaseSync, edits: readonly ItemEdit[]): Map<string, ItemChanges> {
  noteEdited(db, edits);
  writeCurrencies(db);
  const changes = new Map<string, ItemChanges>();
  const isIndexed = db.prepare('SELECT 1 FROM link_keys WHERE scope = ?');
  const unlink = db.prepare('DELETE FROM link_steps WHERE item = ?1 OR target = ?1 RETURNING item, target');
  const changesOf = ({ organizationKey: scope }: IndexedItem): ItemChanges => {
    const found = changes.getOrInsertComputed(scope, () => ({
      isWhole: !isIndexed.get(scope),
      versions: [],
      neighbours: [],
    }));
    found.isWhole ||= found.versions.length >= maxVersions;
    return found;
  };
  const [read, writer] = [itemReader(db, edits), itemWriter(db)];
  const stored = db.prepare("SELECT id, item FROM link_items WHERE id > ?1 || '.' AND id < ?1 || '/'");
  for (const { meeting, intact } of db.prepare('SELECT * FROM link_changes').all()) {
    const old = new Map(stored.all(String(meeting)).map(({ id, item }) => [id, String(item)]));
    const added = read(String(meeting)).filter((item) => {
      const isIntact = intact === null || String(intact).includes(JSON.stringify(item.id));
      return !(isIntact && old.get(item.id) === JSON.stringify(item) && old.delete(item.id));
    });
    for (const item of Array.from(old.values(), (json): IndexedItem => JSON.parse(json))) {
      const { isWhole, versions, neighbours } = changesOf(item);
      const ends = unlink.all(item.id).flatMap((step) => [String(step.item), String(step.target)]);
      if (!isWhole) versions.push(item);
      if (!isWhole) for (const id of ends) neighbours.push(id);
      writer.remove(item);
    }
    for (const item of added) {
      const { isWhole, versions } = changesOf(item);
      if (!isWhole) versions.push(item);
      writer.add(item);
    }
  }
  return changes;
}

/** An edit may come to name another item whenever a document changes. */
function noteEdited(db: DatabaseSync, edits: readonly ItemEdit[]): void {
  const nextScope = db.prepare('SELECT min(scope) AS scope FROM link_keys WHERE scope > ?');
  const edited = db.prepare(`SELECT item FROM link_keys WHERE scope = ? AND key = '${mark.edited}'`);
  const ids = edits.flatMap((edit) => edit.ids);
  for (let scope: unknown = ''; typeof scope === 'string'; scope = nextScope.get(scope)?.scope)
    for (const { item } of edited.all(scope)) ids.push(String(item));
  db.prepare(noteMeetings('SELECT value FROM json_each(?) WHERE true')).run(JSON.stringify(ids.map(documentOf)));
}

function itemWriter(db: DatabaseSync): Record<'add' | 'remove', (item: IndexedItem) => void> {
  const titlesOf = memoised((scope) => titleIndex(db, scope));
  const statements = {
    add: db.prepare('INSERT INTO link_items VALUES (?, ?)'),
    addKey: db.prepare('INSERT OR IGNORE INTO link_keys VALUES (?, ?, ?, ?)'),
    remove: db.prepare('DELETE FROM link_items WHERE id = ?'),
    removeKey: db.prepare('DELETE FROM link_keys WHERE scope = ? AND key = ? AND day = ? AND item = ?'),
    hasKey: db.prepare('SELECT 1 FROM link_keys WHERE scope = ? AND key = ?'),
  };
  return {
    add(item) {
      const { id, organizationKey: scope, day } = item;
      statements.add.run(id, JSON.stringify(item));
      for (const name of [key.title + titlesOf(scope).add(item), ...keysOf(item)])
        statements.addKey.run(scope, name, day ?? undated, id);
    },
    remove(item) {
      const { id, organizationKey: scope, day } = item;
      const title = key.title + titlesOf(scope).idOf(item);
      statements.remove.run(id);
      for (const name of [title, ...keysOf(item)]) statements.removeKey.run(scope, name, day ?? undated, id);
      if (!statements.hasKey.get(scope, title)) titlesOf(scope).remove(item);
    },
  };
}
