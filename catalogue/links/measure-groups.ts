// Groups the items that deal with one measure, by its own number.

import { caseNumberOf, type Treatment } from './business/items.ts';
import type { ItemLink } from './cases.ts';
import { isNumberedByBody, sameMeasure } from './measures.ts';
import { rules } from './rules.ts';
import { areRelated } from './titles.ts';

/** Takes the items of one organization, oldest first. Each group has several. */
export function measureGroups<Item extends Treatment>(items: readonly Item[]): Item[][] {
  const byKey = Map.groupBy(
    items.filter(({ measure }) => measure !== null),
    ({ measure }) => measure,
  );
  return [...byKey.values()].flatMap((same) => {
    const groups: Item[][] = [];
    for (const item of same) {
      const group = groups.findLast((earlier) => earlier.some((other) => continues(other, item)));
      if (!group?.push(item)) groups.push([item]);
    }
    return groups.filter(({ length }) => length > 1);
  });
}

export function measureLinks(groups: readonly (readonly Treatment[])[]): ItemLink[] {
  return groups.flatMap(([first, ...later]) =>
    first ? later.map(({ id }) => ({ from: first.id, to: id, reason: sameMeasure, joinsCases: true })) : [],
  );
}

/** The number is enough, unless it may belong to another series or year, or the items have other case numbers. */
export function continues(earlier: Treatment, later: Treatment): boolean {
  const key = later.measure ?? '';
  // "Resolution 112" may be given again next year, unlike "Resolution 24-112".
  const days = /\d\D{1,5}\d|\d{4}/u.test(key) ? Infinity : rules.proposalDays;
  if (earlier.day === null || later.day === null ? days < Infinity : later.day - earlier.day > days) return false;
  const isOtherSeries = earlier.bodyId !== later.bodyId && isNumberedByBody(key, later.language);
  const [own, other] = [earlier, later].map(caseNumberOf);
  const isOtherCase = !!own && !!other && own !== other;
  return !(isOtherSeries || isOtherCase) || areRelated(earlier, later, key);
}
