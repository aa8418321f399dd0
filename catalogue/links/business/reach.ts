// Finds the items whose links may change with other items. It mirrors what the linking reads, so change both together.

import { rules } from '../rules.ts';
import { around, sharingPhrase } from '../same-text.ts';
import type { IndexedTitle } from '../title-index.ts';
import { overlapsTitle, splitAtBody, titleMatch } from '../titles.ts';
import { allDays, type ItemIndex, type Period } from './item-index.ts';
import { caseKeysOf, type IndexedItem, key, mark, referencesOf } from './items.ts';

type Items = Iterable<IndexedItem>;

const { proposalDays } = rules;
const longestWait = Math.max(rules.returnDays, proposalDays);

/** The items that have one of the keys. */
export function* withKeys(index: ItemIndex, keys: Iterable<string>): Generator<IndexedItem> {
  for (const name of new Set(keys)) yield* index.withKey(name);
}

/** The items whose choices may depend on one of these versions of items. Some are named more than once. */
export function* choicesReached(index: ItemIndex, versions: readonly IndexedItem[]): Generator<IndexedItem> {
  for (const item of versions) {
    const { day } = item;
    if (day === null || item.isFormal) continue;
    yield* sharingPhrase(index, item, day);
    for (const { id } of index.titlesLike(item)) yield* index.withKey(key.title + id, around(day, rules.routineDays));
  }
}

/** The items whose next treatment may depend on one of these versions of items. Some are named more than once. */
export function* treatmentsReached(index: ItemIndex, versions: readonly IndexedItem[]): Generator<IndexedItem> {
  const changed = new Set(versions.map(({ id }) => id));
  yield* withKeys(index, versions.flatMap(caseKeysOf));
  for (const item of versions) {
    const { day } = item;
    if (day === null) continue;
    // The earliest of the later items is taken, so one that follows it makes no difference.
    const isWaiting = (other: IndexedItem): boolean => {
      const next = index.stepsFrom(other.id).find(({ kind }) => kind === 'next');
      return !next || changed.has(next.to) || Number(index.get(next.to)?.day) >= day;
    };
    const before: Period = [day - longestWait, day];
    for (const name of referencesOf(item)) yield* index.withKey(name, before);
    for (const title of index.titlesLike(item)) {
      yield* index.withKey(key.title + title.id, before).filter((other) => !!other.route && isWaiting(other));
      yield* readingsNear(index, title, item, day);
      if (!item.route && item.reading === 0) yield* madeStanding(index, title, item, changed);
    }
    const subject = splitAtBody(item);
    if (subject.body === '') continue;
    yield* index.withKey(mark.followed, before).filter((other) => {
      const own = splitAtBody(other);
      return titleMatch(own, subject) > 0 || overlapsTitle(own, subject);
    });
  }
}

/** An item that is not pending is followed if it is a first reading, or to a later reading. */
function readingsNear(index: ItemIndex, title: IndexedTitle, { reading }: IndexedItem, day: number): Items {
  const near = index.withKey(key.title + title.id, [day - proposalDays, day + proposalDays]);
  const isReadAgain =
    reading > 1 ||
    index.withTitle(title, [day - proposalDays, day + 2 * proposalDays]).some((other) => other.reading > 1);
  return near.filter((other) => !other.route && (isReadAgain || other.reading === 1));
}

/** A title is standing from the body's first item of it that is not pending. So only those until that one can change. */
function* madeStanding(
  index: ItemIndex,
  title: IndexedTitle,
  { bodyId, day }: IndexedItem,
  changed: ReadonlySet<string>,
): Generator<IndexedItem> {
  let last = Infinity;
  const matchesItself = titleMatch(title, title) > 0;
  for (const other of index.withKey(key.title + title.id, allDays)) {
    if (Number(other.day) > last) return;
    if (other.bodyId !== bodyId) continue;
    if (other.route && Number(other.day) > Number(day)) yield other;
    if (matchesItself && !other.route && other.reading === 0 && !changed.has(other.id)) last = Number(other.day);
  }
}

/** The items, and all that keys or steps connect them with. Each case lies within them or outside. */
export function withConnected(index: ItemIndex, seeds: Items): Set<IndexedItem> {
  const [items, keys] = [new Set(seeds), new Set<string>()];
  for (const item of items) {
    const fresh = caseKeysOf(item).filter((name) => !keys.has(name) && keys.add(name));
    for (const other of withKeys(index, fresh)) items.add(other);
    for (const { from, to } of index.stepsOf(item.id)) items.add(index.get(from === item.id ? to : from) ?? item);
  }
  return items;
}
