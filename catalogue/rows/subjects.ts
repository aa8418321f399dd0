// Finds the subject of an item whose title is only a label that recurs within items.
//
//   7. Food trucks      ← the subject
//   Public comments     ← here, and below 6 and 8
//   Ek moved to adopt the ordinance.
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { memoised } from '../memoised.ts';
import { wordList } from '../word-lists.ts';

const partsIn = memoised((language) => listMatcher(wordList('itemParts', language)));

/** A meeting may hear the public twice as items of their own, but hardly more often. */
const manyTimes = 3;

const wordingOf = ({ title }: Item): string => fold(title).replace(/[\s:.]{1,3}$/u, '');

/** By the id of each such item: the item whose title names its subject. */
export function subjectsOf({ items, language }: MinutesRecord, closed: ReadonlySet<string>): Map<string, Item> {
  const byWording = Map.groupBy(items, wordingOf);
  const decided = items.filter(({ decisions }) => decisions.length > 0).length;
  const subjects = new Map<string, Item>();
  for (const [at, item] of items.entries()) {
    const same = byWording.get(wordingOf(item)) ?? [];
    // A label that no list has must head most of the meeting's decisions.
    const ownDecided = same.filter(({ number, decisions }) => number === null && decisions.length > 0).length;
    const headsMost = item.number === null && ownDecided >= manyTimes && 2 * ownDecided > decided;
    if (!headsMost && !wholeIn(partsIn(language), wordingOf(item))) continue;
    const above = headingAbove(item, same, items[at - 1], items);
    const subject = above && (subjects.get(above.id) ?? above);
    if (subject && !same.includes(subject) && closed.has(subject.id) === closed.has(item.id))
      subjects.set(item.id, subject);
  }
  return subjects;
}

/** A label may have been read as a sub-item, or as an item of the level of its subject. */
function headingAbove(
  item: Item,
  same: readonly Item[],
  previous: Item | undefined,
  items: readonly Item[],
): Item | undefined {
  const parent = items.find(({ id }) => id === item.parent);
  const siblings = same.filter((other) => other.parent === item.parent).length;
  if (parent && siblings === 1) return item.number === null || same.length > 1 ? parent : undefined;
  const recurs = siblings >= manyTimes || (siblings > 1 && previous?.number != null);
  return item.number === null && recurs ? previous : undefined;
}
