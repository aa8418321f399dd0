// Writes the links of papers. Public output takes them from the full catalogue, which knows file names and folders.
import type { DatabaseSync } from 'node:sqlite';
import type { Checked, PaperLink } from '../../../pipeline/public/protected-store.ts';
import { rowsOf } from '../../check-up/rows.ts';
import { replaceRows } from '../../inserts.ts';
import { paperLinks } from '../../tables/papers.ts';
import type { LinkEdit } from '../edits/repository.ts';
import { type Link, linkPapers } from './linking.ts';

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
  return Object.entries(checked)
    .flatMap(([paper, { links = [] }]) => links.map((link) => ({ paper, ...link })))
    .filter(({ reason: _, ...ends }) => isPublic.get(ends) !== undefined);
}
