// Decides what is withheld because a scan was not checked for blacked-out words. The review app uses this module too.
import type { Closure } from '#schemas/closure.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { type Reason, withheldItems } from './withheld.ts';

/** The numbers of the pages that were neither checked nor released by a reviewer. */
export function uncheckedPages({ extraction, review }: Pick<MinutesRecord, 'extraction' | 'review'>): number[] {
  return extraction.pages.flatMap(({ number, unchecked }) =>
    unchecked && !review?.releasedPages?.includes(number) ? number : [],
  );
}

/** True if the header or attendance is on such a page, because facts on every page may repeat their names. */
export function isUncheckedDocument(record: MinutesRecord): boolean {
  const pages = uncheckedPages(record);
  if (pages.length === 0) return false;
  const { meeting, attendance, items } = record;
  const header = ['organization', 'body', 'date'].flatMap((field) => meeting.evidence[field] ?? []);
  const places = [...header, ...attendance.flatMap(({ evidence }) => evidence.slice(0, 1))];
  return places.some(({ page }) => pages.includes(page)) || items.every((item) => pagesOf(item, pages).length > 0);
}

/** Those of the pages that hold text of the item. Its title may come from a printed agenda. */
export function pagesOf({ pageStart, pageEnd, evidence }: Item, pages: readonly number[]): number[] {
  return pages.filter((page) => (pageStart <= page && page <= pageEnd) || evidence.some((each) => each.page === page));
}

/** The reason for each item that the public does not get: the closed ones, and those on unchecked pages. */
export function unpublishedItems(record: MinutesRecord, closures: readonly Closure[]): Map<string, Reason> {
  const reasons = withheldItems(record, closures);
  const pages = uncheckedPages(record);
  for (const item of record.items)
    if (!reasons.has(item.id) && pagesOf(item, pages).length > 0) reasons.set(item.id, 'possibly-closed');
  return reasons;
}
