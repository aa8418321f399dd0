// Writes the links of papers. Public output takes them from the full catalogue, which knows file names and folders.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { replaceRows } from '#catalogue/inserts.ts';
import { paperLinks } from '#catalogue/tables/papers.ts';
import { statusRank } from '#catalogue/versions/reading.ts';
import { preference } from '#catalogue/versions/writing.ts';
import type { Checked, PaperLink } from '#pipeline/public/protected-store.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { paperKinds } from './documents.ts';
import { type Link, linkedByUser, linkPapers } from './linking.ts';

export function writePaperLinks(db: DatabaseSync, edits: readonly LinkEdit[], checked?: Checked): void {
  const own = edits.filter((edit) => edit.subject === 'paper');
  const rows = (checked ? publicLinks(db, checked) : linkPapers(db, own)).map((link) => ({
    id: `${link.paper}/${link.attachment ?? link.meeting}`,
    ...link,
  }));
  replaceRows(db, paperLinks, db.prepare('SELECT * FROM paper_links').all(), rows);
}

/** By the id of the paper. */
export function readPaperLinks(db: DatabaseSync): Map<string, PaperLink[]> {
  const rows = rowsOf<Link>(db, 'SELECT paper, meeting, item, attachment, reason FROM paper_links ORDER BY id');
  const groups = Map.groupBy(rows, ({ paper }) => paper);
  return new Map(Array.from(groups, ([id, links]) => [id, links.map(({ paper: _, ...link }) => link)]));
}

/** Those of which every end is public. */
function publicLinks(db: DatabaseSync, checked: Checked): Link[] {
  const isPublic = db.prepare(
    `SELECT 1 FROM meetings p, meetings m WHERE p.id = :paper AND m.id = :meeting
      AND (:item IS NULL OR :item IN (SELECT id FROM items WHERE id = :item))
      AND (:attachment IS NULL OR :attachment IN (SELECT id FROM attachments WHERE id = :attachment))`,
  );
  const links = Object.entries(checked)
    .flatMap(([paper, { links = [] }]) => links.map((link) => ({ paper, ...link })))
    .filter(({ reason: _, ...ends }) => isPublic.get(ends) !== undefined);
  const shown = withoutEarlierVersions(db, checked, links);
  return [...new Map(shown.map((link) => [`${link.paper}/${link.attachment ?? link.meeting}`, link])).values()];
}

/**
 * A link gives a superseded paper a page on the website. So it leads to the paper's preferred version instead. Of what
 * minutes supersede, only their attachments and their last agenda are linked, because the rest may be their drafts.
 */
function withoutEarlierVersions(db: DatabaseSync, checked: Checked, links: readonly Link[]): Link[] {
  const rows = rowsOf<{ id: string; kind: string; approval: string; preferred: string; isOfPaper: number }>(
    db,
    `SELECT d.id, d.kind, d.approval, o.id AS preferred, o.kind IN ${paperKinds} AS isOfPaper, ${statusRank} AS status_rank
      FROM meetings m JOIN documents d USING (id) JOIN documents o ON o.id = m.superseded_by
      WHERE d.kind IN ${paperKinds} ORDER BY ${preference}`,
  );
  const superseded = new Map(rows.map((row) => [row.id, row]));
  const agendas = rows.filter(
    ({ id, kind, approval }) => kind === 'agenda' && approval !== 'draft' && !checked[id]?.isNamedDraft,
  );
  const lastAgendas = new Map(agendas.toReversed().map(({ id, preferred }) => [preferred, id]));
  return links.flatMap((link) => {
    const row = superseded.get(link.paper);
    if (row === undefined) return link;
    if (row.isOfPaper) return { ...link, paper: row.preferred };
    return link.attachment !== null || link.reason === linkedByUser || lastAgendas.get(row.preferred) === row.id
      ? link
      : [];
  });
}
