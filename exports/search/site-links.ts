// Works out where the website shows each item and page of a search feed.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../../catalogue/check-up/rows.ts';
import { hasPage, isPublished } from '../site/documents/archive.ts';
import { itemAnchors, paths } from '../site/paths.ts';

/** The addresses of one document. */
export interface SitePlace {
  /** Of its meeting. For a superseded version, it leads to the one that counts. */
  readonly page: string;
  /** By the id of an item in its record. */
  readonly anchors: Readonly<Record<string, string>>;
  readonly pdf: string | null;
  /** The page of the original with which that PDF starts. */
  readonly firstPage: number;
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
  readonly firstPage: number;
}

const documentsSql = `SELECT m.id, iif(m.part NOT NULL, m.meeting_key, m.id) AS page, ${hasPage} AS isShown,
  ${isPublished} AS hasPdf, coalesce(d.first_page, 1) AS firstPage FROM meetings m JOIN documents d USING (id) ORDER BY m.part`;

/** By the id of the document. `siteUrl` ends with a slash. */
export function readSitePlaces(db: DatabaseSync, siteUrl: string): Map<string, SitePlace> {
  const items = db.prepare('SELECT id, number FROM items WHERE meeting = ? ORDER BY position');
  const itemsOf = ({ id, isShown }: Row) => (isShown ? items.all(id) : []) as { id: string; number: string | null }[];
  const places = new Map<string, SitePlace>();
  // The parts of a meeting share a page, on which the anchors are unique.
  for (const [page, parts] of Map.groupBy(rowsOf<Row>(db, documentsSql), (row) => row.page)) {
    const anchors = Map.groupBy(itemAnchors(parts.flatMap(itemsOf)), ([item]) => item.split('.')[0]);
    for (const { id, hasPdf, firstPage } of parts)
      places.set(id, {
        page: siteUrl + paths.meeting(page),
        anchors: Object.fromEntries(
          anchors.get(id)?.map(([item, anchor]) => [item.slice(id.length + 1), anchor]) ?? [],
        ),
        pdf: hasPdf ? siteUrl + paths.meeting(id, 'pdf') : null,
        firstPage,
      });
  }
  return places;
}

export function siteLinks(place: SitePlace | undefined, item: string | undefined, page: number | null): SiteLinks {
  if (place === undefined) return {};
  const anchor = item && place.anchors[item];
  return {
    itemUrl: anchor ? `${place.page}#${anchor}` : place.page,
    pageUrl: place.pdf && page !== null ? `${place.pdf}#page=${page - place.firstPage + 1}` : place.pdf,
  };
}
