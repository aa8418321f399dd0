// Links each paper to the attachments that list it, or else to its item or its meeting.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { memoised } from '#catalogue/memoised.ts';
import type { PaperLinkRow } from '#catalogue/tables/papers.ts';
import { isPaperKind } from '#schemas/papers.ts';
import { paperTargets } from '../edits/papers.ts';
import type { PaperEdit } from '../edits/repository.ts';
import { linkAttachments } from './attachments.ts';
import { type Document, fileNameOf, namedItem, ownId, paperKinds, readDocuments, readListings } from './documents.ts';
import { digestOfEvidence } from './evidence.ts';
import { placesIn } from './meetings.ts';
import { isDistinctive, numberKey, readName, stemsOf } from './names.ts';

export type Link = Omit<PaperLinkRow, 'id'>;

export const linkedByUser = 'linked by a user';

export function linkPapers(db: DatabaseSync, edits: readonly PaperEdit[]): Link[] {
  const keys = db.prepare('SELECT meeting_key AS key FROM meetings WHERE id = ?');
  const meetingKey = memoised((id) => String(keys.get(id)?.key));
  const keyOf = ({ meeting }: Pick<Link, 'meeting'>): string => meetingKey(meeting);
  const links = withEdits(db, keptLinks(db), edits, keyOf);
  // A link to an attachment says all that a link to its meeting does.
  const listed = new Set(links.flatMap((link) => (link.attachment === null ? [] : `${link.paper} ${keyOf(link)}`)));
  return links.filter((link) => link.attachment !== null || !listed.has(`${link.paper} ${keyOf(link)}`));
}

/** The automatic links are kept in `catalogue_info`, and found again only when what they rest on has changed. */
function keptLinks(db: DatabaseSync): Link[] {
  const hasPapers = db.prepare(`SELECT 1 FROM documents WHERE kind IN ${paperKinds}`).get() !== undefined;
  const digest = hasPapers ? digestOfEvidence(db) : '';
  const stored = db.prepare("SELECT value FROM catalogue_info WHERE key = 'paper links'").get()?.value;
  const kept: { digest?: string; links: Link[] } = JSON.parse(String(stored ?? '{}'));
  if (kept.digest === digest) return kept.links;
  const links = hasPapers ? findLinks(db) : [];
  db.prepare("INSERT OR REPLACE INTO catalogue_info VALUES ('paper links', ?)").run(JSON.stringify({ digest, links }));
  return links;
}

function findLinks(db: DatabaseSync): Link[] {
  const documents = readDocuments(db);
  const papers = documents.filter(({ kind }) => isPaperKind(kind));
  const places = placesIn(documents);
  const listings = readListings(db, `a.meeting NOT IN (SELECT id FROM documents WHERE kind IN ${paperKinds})`);
  const ofAttachments = linkAttachments(listings, papers, places).map(
    ({ listing: { meeting, item, id }, paper, reason }) => ({
      paper: ownId(paper),
      meeting,
      item,
      attachment: id,
      reason,
    }),
  );
  const itemOf = itemFinder(db);
  const ofMeetings = papers.flatMap((paper): Link[] => {
    const place = places.meetingOf(paper);
    if (place === null) return [];
    const { meeting, reason } = place;
    return [{ paper: ownId(paper), meeting: meeting.id, item: itemOf(paper, meeting.id), attachment: null, reason }];
  });
  // Several names of one file may lead to the same meeting.
  const distinct = Map.groupBy(ofMeetings, ({ paper, meeting }) => `${paper} ${meeting}`).values();
  const best = Array.from(distinct, (links) => links.find(({ item }) => item !== null) ?? links.slice(0, 1));
  return [...ofAttachments, ...best.flat()];
}

/** The one item of a meeting whose number or title is in the name of a paper. */
function itemFinder(db: DatabaseSync): (paper: Document, meeting: string) => string | null {
  const itemsOf = memoised((meeting) =>
    rowsOf<{ id: string; number: string | null; title: string }>(
      db,
      'SELECT id, number, title FROM items WHERE meeting = ?',
      meeting,
    ),
  );
  return (paper, meeting) => {
    const [number, name] = [namedItem(paper), readName(fileNameOf(paper))];
    if (paper.kind === 'agenda' || (number === null && !isDistinctive(name))) return null;
    const [only, second] = itemsOf(meeting).filter((item) =>
      number === null ? readName(item.title).subject === name.subject : numberKey(item.number ?? '') === number,
    );
    if (!only || second) return null;
    // The agenda may have numbered the items otherwise.
    const shared = ({ title }: { title: string }): number =>
      stemsOf(readName(title).words).intersection(stemsOf(name.words)).size;
    return itemsOf(meeting).some((item) => shared(item) > shared(only)) ? null : only.id;
  };
}

function withEdits(
  db: DatabaseSync,
  found: readonly Link[],
  edits: readonly PaperEdit[],
  keyOf: (link: Pick<Link, 'meeting'>) => string,
): readonly Link[] {
  let links = found;
  for (const edit of edits) {
    const targets = paperTargets(db, edit);
    const [first] = targets;
    if (first === undefined) continue;
    const attachments = new Set(targets.flatMap(({ attachment }) => attachment ?? []));
    const isReplaced = (link: Link): boolean => {
      const isOwn = link.paper === first.paper;
      if (attachments.has(link.attachment ?? '')) return isOwn || edit.action === 'link';
      if (edit.action === 'unlink') return isOwn && attachments.size === 0 && keyOf(link) === keyOf(first);
      return isOwn && link.attachment === null && (link.reason !== linkedByUser || keyOf(link) === keyOf(first));
    };
    const added = edit.action === 'link' ? targets.map((target) => ({ ...target, reason: linkedByUser })) : [];
    links = [...links.filter((link) => !isReplaced(link)), ...added];
  }
  return links;
}
