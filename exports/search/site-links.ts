// Works out where the website shows each item and page of a search feed.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { hasPage, isPublished } from '../site/documents/archive.ts';
import { itemAnchors, type NumberedItem, paths } from '../site/paths.ts';

export interface SiteAddress {
  /** The address of the website, with a final slash. A search feed then has links to it. */
  readonly siteUrl?: string | undefined;
  /** False if the website has no PDFs. */
  readonly sitePdf?: boolean | undefined;
}

/** The addresses of one document. */
export interface SitePlace {
  /** Of its meeting. For a superseded version, it leads to the one that counts. */
  readonly page: string;
  /** By the id of an item in its record. */
  readonly anchors: Readonly<Record<string, string>>;
  readonly pdf: string | null;
}

/** Omitted without the address of the website. */
export interface SiteLinks {
  readonly itemUrl?: string;
  readonly pageUrl?: string | null;
}

interface Row {
  readonly id: string;
  readonly page: string;
  readonly isShown: number;
  readonly hasPdf: number;
}

const documentsSql = `SELECT m.id, iif(m.part NOT NULL, m.meeting_key, m.id) AS page, ${hasPage} AS isShown,
  ${isPublished} AS hasPdf FROM meetings m ORDER BY m.part`;

/** By the id of the document. Empty without the address. */
export function readSitePlaces(db: DatabaseSync, { siteUrl, sitePdf = true }: SiteAddress): Map<string, SitePlace> {
  if (!siteUrl) return new Map();
  const items = db.prepare('SELECT id, number, level FROM items WHERE meeting = ? ORDER BY position');
  const itemsOf = ({ id, isShown }: Row) => (isShown ? items.all(id) : []) as NumberedItem[];
  const places = new Map<string, SitePlace>();
  // The parts of a meeting share a page, on which the anchors are unique.
  for (const [page, parts] of Map.groupBy(rowsOf<Row>(db, documentsSql), (row) => row.page)) {
    const anchors = Map.groupBy(itemAnchors(parts.flatMap(itemsOf)), ([item]) => item.split('.')[0]);
    for (const { id, hasPdf } of parts)
      places.set(id, {
        page: siteUrl + paths.meeting(page),
        anchors: Object.fromEntries(
          anchors.get(id)?.map(([item, anchor]) => [item.slice(id.length + 1), anchor]) ?? [],
        ),
        pdf: sitePdf && hasPdf ? siteUrl + paths.meeting(id, 'pdf') : null,
      });
  }
  return places;
}

export function siteLinks(
  place: SitePlace | undefined,
  record: MinutesRecord,
  item: string | undefined,
  page: number | null,
): SiteLinks {
  if (place === undefined) return {};
  const anchor = item && place.anchors[item];
  const pdfPage = page === null ? null : pdfPageOf(record, page);
  return {
    itemUrl: anchor ? `${place.page}#${anchor}` : place.page,
    pageUrl: place.pdf && pdfPage !== null ? `${place.pdf}#page=${pdfPage}` : place.pdf,
  };
}

/**
 * The number of a page in the public PDF, which omits the typed copies of scans. It also omits the index and other
 * foreign pages of a volume. The record does not name those, so there the number is unknown after a page without a fact.
 */
function pdfPageOf({ file, extraction, issues, attendance, items }: MinutesRecord, page: number): number | null {
  const excluded = new Set(issues.flatMap(({ code, path }) => (code === 'TEXT_EXCLUDED' ? path : [])));
  const before = extraction.pages.filter(({ number }, at) => number < page && !excluded.has(`/extraction/pages/${at}`));
  if (!file.part) return before.length + 1;
  const facts = [...attendance, ...items, ...items.flatMap(({ sections }) => sections)];
  const own = new Set(facts.flatMap(({ evidence }) => evidence.map((place) => place.page)));
  return before.every(({ number }) => own.has(number)) ? before.length + 1 : null;
}
