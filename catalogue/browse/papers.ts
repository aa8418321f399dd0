// Lists the papers of a meeting, the meetings of a paper, and the documents that a user may link to either.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { shownOrganization } from '#schemas/organization.ts';
import { rowsOf } from '../check-up/rows.ts';
import { folderOf, paperKinds } from '../links/papers/documents.ts';
import { keyWords } from '../links/papers/names.ts';
import { organizationField } from '../organizations.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';

const text = z.string().nullable();
const documentId = z.string().min(1).max(200);

const listedLink = z.strictObject({
  paper: z.string(),
  paperName: z.string().describe('its file name'),
  paperKind: z.string(),
  meeting: z.string(),
  meetingName: z.string().describe('the file name of the minutes'),
  body: text,
  organization: shownOrganization,
  date: text,
  item: text,
  itemNumber: text,
  itemTitle: text,
  attachment: text,
  attachmentName: text,
  reason: z.string(),
});
export type ListedLink = z.infer<typeof listedLink>;

export const papersQuery = z.strictObject({ id: documentId.describe('of minutes or of a paper') });
export const paperList = z.strictObject({ isPaper: z.boolean(), links: z.array(listedLink) });
export type PaperList = z.infer<typeof paperList>;

/** The other versions of minutes have links of their own to the same attachments. */
const ofDocument = `l.meeting = ?1 OR l.paper = ?1 AND (m.preferred OR l.attachment IS NULL)
  OR l.meeting IN (SELECT o.id FROM meetings own JOIN meetings o USING (meeting_key)
    WHERE own.id = ?1 AND o.preferred AND own.id NOT IN (SELECT id FROM documents WHERE id = ?1 AND kind IN ${paperKinds})
      AND (l.attachment IS NULL OR o.id IS NOT own.superseded_by))`;

/** Those of one document, or of the whole archive. */
export function listPaperLinks(db: DatabaseSync, id: string | null): ListedLink[] {
  const fieldOf = organizationField(db);
  return rowsOf<ListedLink>(
    db,
    `SELECT l.paper, p.name AS paperName, p.kind AS paperKind, l.meeting, d.name AS meetingName,
        ${shownBodyName('m')} AS body, m.date, l.item, i.number AS itemNumber, i.title AS itemTitle, l.attachment,
        a.name AS attachmentName, l.reason
      FROM paper_links l JOIN documents p ON p.id = l.paper JOIN meetings m ON m.id = l.meeting
        JOIN documents d ON d.id = m.id LEFT JOIN items i ON i.id = l.item LEFT JOIN attachments a ON a.id = l.attachment
      WHERE ${id === null ? 'm.preferred' : ofDocument}
      ORDER BY m.date, m.id, i.position, a.position, p.kind, p.name, p.id`,
    ...(id === null ? [] : [id]),
  ).map((row) => ({ ...row, ...fieldOf(row.meeting) }));
}

export function papersOf(db: DatabaseSync, { id }: z.infer<typeof papersQuery>): PaperList {
  const isPaper = db.prepare(`SELECT 1 FROM documents WHERE id = ? AND kind IN ${paperKinds}`).get(id) !== undefined;
  return { isPaper, links: listPaperLinks(db, id) };
}

/** The papers that are linked to no meeting. */
export const listUnlinkedPapers = (db: DatabaseSync): { id: string; name: string; kind: string }[] =>
  rowsOf(
    db,
    `SELECT id, name, kind FROM documents WHERE kind IN ${paperKinds} AND id NOT IN (SELECT paper FROM paper_links)
      ORDER BY name, id`,
  );

const choice = z.strictObject({ id: z.string(), path: z.string(), title: text, body: text, date: text });
export const choicesQuery = papersQuery.extend({
  q: z.string().max(200).default('').describe('words of a path, title, body or date'),
  meetings: z.literal('true').optional().describe('for minutes, the other meetings instead of papers'),
});
export const choiceList = z.strictObject({ choices: z.array(choice) });
export type ChoiceList = z.infer<typeof choiceList>;

const maxChoices = 30;

/** Meetings for a paper, and papers for minutes: first those in its folder, then the nearest in date. */
export function listPaperChoices(db: DatabaseSync, { id, q, meetings }: z.infer<typeof choicesQuery>): ChoiceList {
  const [own] = rowsOf<{ path: string }>(db, 'SELECT path FROM documents WHERE id = ?', id);
  const rows = rowsOf<z.infer<typeof choice>>(
    db,
    `SELECT d.id, d.path, m.title, ${shownBodyName('m')} AS body, m.date
      FROM documents d JOIN meetings m USING (id), documents od JOIN meetings om ON om.id = od.id
      WHERE od.id = ?1 AND iif(od.kind IN ${paperKinds} OR ?2, d.kind NOT IN ${paperKinds} AND m.id = m.meeting_key, d.kind IN ${paperKinds})
        AND NOT (?2 AND m.meeting_key = om.meeting_key)
      ORDER BY d.kind IN ${paperKinds} AND d.id IN (SELECT paper FROM paper_links),
        abs(julianday(m.date) - julianday(om.date)) NULLS LAST, d.path, d.id`,
    id,
    Number(meetings !== undefined),
  );
  const wanted = keyWords(q);
  const found = rows.filter(({ id: _, ...fields }) => {
    const letters = wanted.length > 0 ? keyWords(Object.values(fields).join(' ')).join(' ') : '';
    return wanted.every((word) => letters.includes(word));
  });
  const isNear = ({ path }: { path: string }): number => Number(folderOf(path) === folderOf(own?.path ?? ''));
  return { choices: found.sort((one, other) => isNear(other) - isNear(one)).slice(0, maxChoices) };
}
