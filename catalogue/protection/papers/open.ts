// Finds what public business shows about a file: that it is the file of an open attachment or item, and not of a closed one.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { numberReason } from '#catalogue/links/papers/attachments.ts';
import { type Document, fileNameOf, ownId, paperKinds, readListings } from '#catalogue/links/papers/documents.ts';
import { specificStems } from '#catalogue/links/papers/matcher.ts';
import { isDistinctive, numberKey, readName } from '#catalogue/links/papers/names.ts';
import { memoised } from '#catalogue/memoised.ts';
import type { Candidate, Candidates } from './candidates.ts';

export const closedItems = `SELECT value FROM link_openings, json_each(withheld_items) WHERE withheld_items <> '[]'
  UNION SELECT id FROM link_openings CROSS JOIN items ON meeting = document WHERE is_closed`;

/** An SQL condition on the attachment `a`. */
export const isClosed = `(a.closed OR a.item IN (${closedItems}) OR a.meeting IN (SELECT document FROM link_openings WHERE is_closed))`;

export interface OpenBusiness {
  /** It is linked to a public attachment, by more than its number. */
  isLinked(candidate: Candidate): boolean;
  /** No other file has its name, and public minutes list that. It is not linked if several meetings do. */
  isListed(candidate: Candidate): boolean;
  /** It is named after a public item that lists an attachment with its number. */
  isOfItem(candidate: Candidate): boolean;
  hasItem(meeting: Document | undefined, number: string | null): boolean;
  /** The most stems that the title of one public item has of these. */
  sharedWords(meeting: Document | undefined, stems: ReadonlySet<string>): number;
}

export function readOpenBusiness(db: DatabaseSync, candidates: Candidates): OpenBusiness {
  const sql = `SELECT paper FROM paper_links JOIN attachments a ON a.id = attachment
    WHERE ${isClosed} IS NOT TRUE AND reason <> ?`;
  const linked = new Set(rowsOf<{ paper: string }>(db, sql, numberReason).map(({ paper }) => paper));
  // An agenda or a draft may list what the minutes close.
  const final = `SELECT id FROM meetings JOIN documents USING (id) WHERE preferred AND kind NOT IN ${paperKinds}`;
  const listings = memoised(() => {
    const all = readListings(db, `${isClosed} IS NOT TRUE AND a.meeting IN (${final})`);
    return {
      names: new Set(all.map(({ name }) => name.subject)),
      byNumber: Map.groupBy(all, ({ name }) => name.number),
    };
  });
  const closed = new Set(rowsOf<{ value: string }>(db, closedItems).map(({ value }) => value));
  const itemsOf = memoised((id) =>
    rowsOf<{ id: string; number: string | null; title: string }>(
      db,
      'SELECT id, number, title FROM items WHERE meeting = ?',
      id,
    ).filter((item) => !closed.has(item.id)),
  );
  // Each closed listing with the file's number asks again.
  const isOfItem = memoised((id) => {
    const document = candidates.byId.get(id);
    if (document === undefined) return false;
    const [name, { language }] = [readName(fileNameOf(document)), document];
    const own = specificStems(name, language);
    if (name.number === null || own.size === 0) return false;
    const numbered = listings('').byNumber.get(name.number) ?? [];
    return numbered.some(({ itemTitle }) => own.isSubsetOf(specificStems(readName(itemTitle ?? ''), language)));
  });
  return {
    isLinked: ({ document }) => linked.has(ownId(document)),
    isListed({ document, name }) {
      const copies = [document, ...candidates.versionsOf(document)];
      const isOnly = candidates.withKey(name.subject).every((other) => copies.includes(other.document));
      return isOnly && isDistinctive(name) && listings('').names.has(name.subject);
    },
    isOfItem: ({ document }) => isOfItem(document.id),
    hasItem: (meeting, number) => itemsOf(meeting?.id ?? '').some((item) => numberKey(item.number ?? '') === number),
    sharedWords: (meeting, stems) =>
      Math.max(
        0,
        ...itemsOf(meeting?.id ?? '').map(
          ({ title }) => specificStems(readName(title), meeting?.language ?? 'und').intersection(stems).size,
        ),
      ),
  };
}
