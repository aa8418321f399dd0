// Finds the files that minutes list as a closed attachment, or under a closed item.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type Document, ownId, readListings } from '#catalogue/links/papers/documents.ts';
import { numberKey, readName } from '#catalogue/links/papers/names.ts';
import { readCandidates } from './candidates.ts';
import { filesInText, filesOfItem, filesOfListing, type Search } from './matching.ts';
import { closedItems, isClosed, readOpenBusiness } from './open.ts';

/** The place in some minutes for which a file is withheld. The ids are those of the catalogue. */
export interface ClosedListing {
  readonly meeting: string;
  readonly item: string | null;
  readonly attachment: string | null;
  /** The name of the attachment, or else the heading of the item. */
  readonly quote: string;
}

const heading = "trim(coalesce(i.number, '') || ' ' || i.title)";

/** By the id of the document that must be withheld. */
export function closedPapers(db: DatabaseSync): Map<string, ClosedListing[]> {
  const listings = readListings(db, isClosed);
  const items = rowsOf<ClosedListing & { number: string | null; title: string; place: number; text: string }>(
    db,
    `SELECT i.meeting, i.id AS item, NULL AS attachment, i.number, i.title, ${heading} AS quote,
        (SELECT count(*) FROM items o WHERE o.meeting = i.meeting AND o.level = 1 AND o.position <= i.position) AS place,
        i.title || ' ' || coalesce((SELECT group_concat(text, ' ' ORDER BY position) FROM sections WHERE item = i.id), '') AS text
      FROM items i JOIN documents d ON d.id = i.meeting WHERE i.id IN (${closedItems}) AND d.kind <> 'other' ORDER BY i.id`,
  );
  // A correction has replaced or deleted these, which does not make them public.
  const formerNames = rowsOf<ClosedListing>(
    db,
    `SELECT document AS meeting, NULL AS item, NULL AS attachment, value AS quote
      FROM link_openings, json_each(closed_names) WHERE closed_names <> '[]' ORDER BY 1, 4`,
  );
  const found = new Map<string, ClosedListing[]>();
  const sources = new Set([...listings, ...items, ...formerNames].map(({ meeting }) => meeting));
  if (sources.size === 0) return found;
  const searchFrom = searchIn(db, sources);
  const add = (listing: ClosedListing, find: (search: Search) => readonly Document[]): void => {
    const search = searchFrom(listing.meeting);
    const withCopies = (document: Document): readonly Document[] =>
      document.preferred === search.source?.preferred
        ? [document]
        : [document, ...search.candidates.versionsOf(document)];
    for (const id of new Set(find(search).flatMap(withCopies).map(ownId))) {
      const known = found.get(id) ?? [];
      const isRepeated = known.some(({ item }) => item !== null && item === listing.item);
      if (!isRepeated) found.set(id, [...known, listing]);
    }
  };
  const linked = rowsOf<ClosedListing & { paper: string }>(
    db,
    `SELECT l.paper, l.meeting, l.item, l.attachment, coalesce(a.name, ${heading}) AS quote
      FROM paper_links l LEFT JOIN attachments a ON a.id = l.attachment LEFT JOIN items i ON i.id = l.item
      WHERE l.item IN (${closedItems}) OR ${isClosed} ORDER BY l.id`,
  );
  for (const { paper, ...listing } of linked)
    add(listing, ({ candidates }) => [candidates.byId.get(paper) ?? []].flat());
  for (const listing of listings) {
    const { meeting, item, id: attachment, printed: quote } = listing;
    add({ meeting, item, attachment, quote }, (search) => filesOfListing(listing, search));
  }
  for (const listing of formerNames)
    add(listing, (search) => filesOfListing({ name: readName(listing.quote), files: [], itemNumber: null }, search));
  // An extract is headed like an item, but is closed only with its own: see ../relation.ts.
  const extracts = new Set(rowsOf<{ id: string }>(db, 'SELECT id FROM meetings WHERE extract').map(({ id }) => id));
  for (const { text, number, title, place, ...listing } of items)
    add(listing, (search) => {
      const itemNumber = number && numberKey(number);
      // Minutes that number their items through the year may have an agenda that counts from 1.
      const numbers = [itemNumber ?? [], search.open.hasItem(search.source, `${place}`) ? [] : `${place}`].flat();
      const files = [
        ...filesInText(text, { itemNumber, itemTitle: title }, search),
        ...filesOfItem(title, numbers, search),
      ];
      return files.filter((file) => !extracts.has(ownId(file)));
    });
  return found;
}

/** The ids of the papers of minutes of which it is not known what they close. `text` is all that they say. */
export function possiblePapers(db: DatabaseSync, meeting: string, text: string): string[] {
  const linked = rowsOf<{ id: string }>(db, 'SELECT paper AS id FROM paper_links WHERE meeting = ?', meeting);
  const named =
    text === ''
      ? []
      : filesInText(text, { itemNumber: null, itemTitle: null }, searchIn(db, new Set([meeting]))(meeting));
  return [...new Set([...linked, ...named].map(({ id }) => id))];
}

function searchIn(db: DatabaseSync, sources: ReadonlySet<string>): (source: string) => Search {
  const candidates = readCandidates(db, sources);
  const open = readOpenBusiness(db, candidates);
  return (id) => ({ candidates, open, source: candidates.byId.get(id) });
}
