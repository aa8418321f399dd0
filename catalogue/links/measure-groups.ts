// Groups the items that deal with one measure, by its own number.
import type { ItemLink } from './cases.ts';
import type { Treatment } from './later-treatment.ts';
import { isNumberedByBody, sameMeasure } from './measures.ts';
import { rules } from './rules.ts';
import { areRelated } from './titles.ts';

/** Takes the items of one organization, oldest first. Each group has several. */
export function measureGroups(items: readonly Treatment[]): Treatment[][] {
  const byKey = Map.groupBy(
    items.filter(({ measure }) => measure !== null),
    ({ measure }) => measure,
  );
  return [...byKey.values()].flatMap((same) => {
    const groups: Treatment[][] = [];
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
  const isOtherCase = !!earlier.caseNumber && !!later.caseNumber && earlier.caseNumber !== later.caseNumber;
  return !(isOtherSeries || isOtherCase) || areRelated(earlier, later, key);
}
