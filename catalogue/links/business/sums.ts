// Counts the sums that a change reaches. Each is compared again with its candidates, whose own findings are taken as
// stored. Wherever a finding then changes, the sums that have one of its ends as a candidate follow.
import type { DatabaseSync } from 'node:sqlite';
import { contractDays } from '#extractors/assemble/same/compare.ts';
import { countSums } from '../amount-writing.ts';
import { type ItemIndex, itemsOf } from './item-index.ts';
import { type IndexedItem, key, keysWith, undated } from './items.ts';
import { changedEnds, tiesIn } from './ties.ts';

/** When so many items have been read, the change reaches most of its organization, which is read faster as a whole. */
const maxRead = 20_000;

/** Call it after the cases are written. */
export function writeAllSums(db: DatabaseSync, scope: string): void {
  const counted = countSums(db, scope);
  counted.write();
  tiesIn(db, scope).replace(counted.ties);
}

/** `connected` are the items whose case or next treatment may have changed with these `versions`. */
export function writeChangedSums(
  db: DatabaseSync,
  scope: string,
  index: ItemIndex,
  versions: readonly IndexedItem[],
  connected: readonly IndexedItem[],
): void {
  const [ties, laterSteps] = [tiesIn(db, scope), stepFinder(db)];
  const reachedBy = (ids: readonly string[]): string[] => {
    const tied = ties.withTied(ids);
    return [...tied, ...idsOf(compared(index, itemsOf(index, tied), 'later'))];
  };
  let open = new Set([...reachedBy(idsOf([...versions, ...connected])), ...idsOf(compared(index, versions, 'later'))]);
  for (let read = 0; ;) {
    const items = itemsOf(index, open).filter((item) => keysWith(item, key.sum).length > 0);
    const all = ties.withTied([...open, ...idsOf(compared(index, items, 'earlier')), ...items.flatMap(laterSteps)]);
    read += all.size;
    if (read > maxRead) break;
    const counted = countSums(db, scope, { open, others: all.difference(open), ties: ties.from(all.difference(open)) });
    const reached = new Set(reachedBy(changedEnds(ties.from(open), counted.ties)));
    if (reached.isSubsetOf(open)) {
      counted.write();
      ties.replace(counted.ties, open);
      return;
    }
    open = open.union(reached);
  }
  writeAllSums(db, scope);
}

const idsOf = (items: Iterable<IndexedItem>): string[] => Array.from(items, ({ id }) => id);

/** The items with the earlier sums that their own are compared with, or with the later ones that are compared with theirs. */
function compared(index: ItemIndex, items: readonly IndexedItem[], side: 'earlier' | 'later'): Set<IndexedItem> {
  const [own, other, back] = side === 'earlier' ? [key.seeks, key.sum, contractDays] : [key.sum, key.seeks, 0];
  const found = new Set<IndexedItem>();
  for (const item of items) {
    const first = (item.day ?? undated) - back;
    for (const name of keysWith(item, own))
      for (const each of index.withKey(other + name.slice(own.length), [first, first + contractDays])) found.add(each);
  }
  return found;
}

/** Returns a search for the ids of an item and its later steps. */
function stepFinder(db: DatabaseSync): (item: IndexedItem) => string[] {
  const later = db.prepare(
    `WITH RECURSIVE chain(id) AS (SELECT ? UNION SELECT next_item FROM chain JOIN items USING (id) WHERE next_item NOT NULL)
      SELECT id FROM chain`,
  );
  return (item) => Array.from(later.all(item.id), ({ id }) => String(id));
}
