// Decides what is withheld because a page was not checked for hidden words. The review app uses this module too.
import type { Closure } from '#schemas/closure.ts';
import type { PublicationAnswer } from '#schemas/edits/publication-answer.ts';
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { type Reason, withheldItems } from './withheld.ts';

type Paged = Pick<MinutesRecord, 'extraction' | 'review' | 'issues'> & { readonly goesByWording?: true };

/** For the public view alone. The answer of a file is no part of its stored record. */
export const asAnswered = <Record extends Paged>(record: Record, answer?: PublicationAnswer | null): Record =>
  answer === 'by-wording' ? { ...record, goesByWording: true } : record;

/** Those with garbled words, among which a mask or a closure may be missed, unless a reviewer has released them. */
export function garbledPages({ issues, extraction, review }: Paged): number[] {
  const paths = new Set(issues.flatMap(({ path }) => (path.endsWith('/garbled') ? path : [])));
  return extraction.pages.flatMap(({ number }, i) =>
    paths.has(`/extraction/pages/${i}/garbled`) && !review?.releasedPages?.includes(number) ? number : [],
  );
}

/** The numbers of the pages that were neither checked nor released by a reviewer. */
export function uncheckedPages(record: Paged): number[] {
  const { extraction, review, goesByWording } = record;
  const hasMask = review?.masks?.some(({ underMarker }) => !underMarker) || review?.maskedQuotes?.length;
  const garbled = hasMask || goesByWording ? garbledPages(record) : [];
  return extraction.pages.flatMap(({ number, unchecked }) =>
    (unchecked && !review?.releasedPages?.includes(number)) || garbled.includes(number) ? number : [],
  );
}

/** Those that are unchecked under any answer. */
export const releasablePages = (record: Paged): number[] => uncheckedPages(asAnswered(record, 'by-wording'));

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
