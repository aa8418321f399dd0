// Looks up the items of one scope by key, title and period, and keeps the steps between them.
import type { DatabaseSync } from 'node:sqlite';
import type { ItemLink } from '../cases.ts';
import { type IndexedTitle, titleIndex } from '../title-index.ts';
import { type Titled, titleMatch } from '../titles.ts';
import { type IndexedItem, key, undated } from './items.ts';
import { paperReader, type Wording, wordingOf } from './wording.ts';

/** The first and the last day. It leaves out the undated items. */
export type Period = readonly [number, number];

export const allDays: Period = [undated + 1, Infinity];

/** A link that follows from a row of `referrals` or `history`, or from an item's text or next treatment. */
export interface Step extends ItemLink {
  readonly kind: 'referrals' | 'history' | 'text' | 'next';
}

export interface ItemIndex {
  /** An id always gives the same object. */
  get(id: string): IndexedItem | undefined;
  /** By day, and loaded on demand. */
  withKey(name: string, period?: Period): IteratorObject<IndexedItem>;
  /** Those that match in either direction. */
  titlesLike(titled: Titled): readonly IndexedTitle[];
  /** In no order. */
  withTitle(titled: Titled, period: Period): IteratorObject<IndexedItem>;
  wordingOf(item: IndexedItem): Wording;
  /** Each kind in its order. */
  stepsFrom(id: string): Step[];
  /** Those from it and those to it. */
  stepsOf(id: string): Step[];
  /** Replaces the steps of one kind from an item. Returns the items at both ends, old and new, if they have changed. */
  setSteps(id: string, kind: Step['kind'], links: readonly ItemLink[]): string[];
}

export const itemsOf = (index: ItemIndex, ids: Iterable<string>): IndexedItem[] =>
  [...ids].flatMap((id) => index.get(id) ?? []);

/** It keeps what it has read, so open another after items are written, or to free the memory. */
export function openItemIndex(db: DatabaseSync, scope: string): ItemIndex {
  const item = db.prepare('SELECT item FROM link_items WHERE id = ?');
  const entries = db.prepare('SELECT day, item FROM link_keys WHERE scope = ? AND key = ? ORDER BY day');
  const items = new Map<string, IndexedItem | undefined>();
  const lists = new Map<string, { day: number; item: string }[]>();
  const titles = titleIndex(db, scope);
  const [wordings, paperOf] = [new Map<IndexedItem, Wording>(), paperReader(db)];
  const get = (id: string): IndexedItem | undefined => {
    if (items.has(id)) return items.get(id);
    const found: IndexedItem | null = JSON.parse(String(item.get(id)?.item ?? null));
    items.set(id, found?.organizationKey === scope ? found : undefined);
    return items.get(id);
  };
  function* withKey(name: string, [first, last]: Period = [undated, Infinity]): Generator<IndexedItem, undefined> {
    const list = lists.get(name) ?? (entries.all(scope, name) as { day: number; item: string }[]);
    lists.set(name, list);
    let [at, end] = [0, list.length];
    while (at < end) {
      const middle = (at + end) >> 1;
      if (Number(list[middle]?.day) < first) at = middle + 1;
      else end = middle;
    }
    for (let entry = list[at]; entry && entry.day <= last; entry = list[++at]) yield get(entry.item) as IndexedItem;
  }
  return {
    get,
    withKey,
    titlesLike: titles.search,
    withTitle: (titled, period) =>
      titles
        .search(titled)
        .values()
        .filter((other) => titleMatch(titled, other) > 0)
        .flatMap(({ id }) => withKey(key.title + id, period)),
    wordingOf: (item) => wordings.getOrInsertComputed(item, () => wordingOf(paperOf(item))),
    ...stepsIn(db),
  };
}

function stepsIn(db: DatabaseSync): Pick<ItemIndex, 'stepsFrom' | 'stepsOf' | 'setSteps'> {
  const from = db.prepare('SELECT * FROM link_steps WHERE item = ? ORDER BY kind, position');
  const to = db.prepare('SELECT * FROM link_steps WHERE target = ?');
  const remove = db.prepare('DELETE FROM link_steps WHERE item = ? AND kind = ?');
  const add = db.prepare('INSERT INTO link_steps VALUES (?, ?, ?, ?, ?, ?)');
  const stepOf = (row: Record<string, unknown>): Step => ({
    kind: row.kind as Step['kind'],
    from: String(row.item),
    to: String(row.target),
    reason: String(row.reason),
    joinsCases: row.joins_cases === 1,
  });
  const textOf = (links: readonly ItemLink[]): string => links.map(({ to, reason }) => to + reason).join();
  return {
    stepsFrom: (id) => from.all(id).map(stepOf),
    stepsOf: (id) => [...from.all(id), ...to.all(id)].map(stepOf),
    setSteps(id, kind, links) {
      const old = from.all(id).flatMap((row) => (row.kind === kind ? stepOf(row) : []));
      if (textOf(old) === textOf(links)) return [];
      remove.run(id, kind);
      for (const [at, link] of links.entries()) add.run(id, kind, at, link.to, link.reason, Number(!!link.joinsCases));
      return [id, ...[...old, ...links].map((link) => link.to)];
    },
  };
}
