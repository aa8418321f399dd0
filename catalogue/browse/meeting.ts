// Describes the meeting that a document belongs to, whether that is one file or many extracts.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '../check-up/rows.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { organizationName } from '../tables/views.ts';
import { optionalText } from './parameters.ts';

export const meetingQuery = z.strictObject({ id: z.string().min(1).max(200).describe('of any of its documents') });

const file = z.object({ id: z.string(), name: z.string() });

const meetingItem = z.object({
  id: z.string(),
  document: z.string(),
  number: optionalText,
  title: z.string(),
  decisions: z.array(z.string()).describe('their texts, with those of its sub-items'),
  extracts: z.array(file).describe('the other files that hold this item alone'),
});

export const meetingOutline = z.object({
  id: optionalText.describe('of its main document; null if the catalogue does not have the document yet'),
  organization: optionalText,
  body: optionalText,
  printedOrganization: optionalText.describe("as in the catalogue's copy of the document's record"),
  printedBody: optionalText.describe('likewise'),
  printedDate: optionalText.describe('likewise'),
  date: optionalText,
  parts: z.array(file).describe('the documents whose items count, in order'),
  items: z.array(meetingItem).describe('the top items of those; only if the meeting has extracts'),
});
export type MeetingOutline = z.infer<typeof meetingOutline>;

export function meetingOf(db: DatabaseSync, { id }: z.infer<typeof meetingQuery>): MeetingOutline {
  const [heading] = rowsOf<Omit<MeetingOutline, 'parts' | 'items'>>(
    db,
    `SELECT m.meeting_key AS id, ${organizationName} AS organization, ${shownBodyName('m')} AS body, m.date,
        m.organization AS printedOrganization, m.body AS printedBody, m.document_date AS printedDate
      FROM meetings m WHERE m.id = ?`,
    id,
  );
  const unnamed = { organization: null, body: null, printedOrganization: null, printedBody: null, printedDate: null };
  if (heading === undefined) return { id: null, ...unnamed, date: null, parts: [], items: [] };
  const documents = rowsOf<{ id: string; name: string; part: number | null; extract: number; item: string | null }>(
    db,
    `SELECT id, d.name, m.part, m.extract, m.extract_of AS item FROM meetings m JOIN documents d USING (id)
      WHERE m.meeting_key = ? ORDER BY m.part, d.name, id`,
    heading.id,
  );
  const parts = documents.filter(({ part }) => part !== null);
  const extracts = Map.groupBy(documents, ({ item }) => item);
  const items = documents.some(({ extract }) => extract) ? parts.flatMap((part) => topItems(db, part.id)) : [];
  return meetingOutline.parse({
    ...heading,
    parts,
    items: items.map((item) => ({ ...item, extracts: extracts.get(item.id) ?? [] })),
  });
}

type TopItem = Omit<z.infer<typeof meetingItem>, 'extracts'>;

function topItems(db: DatabaseSync, document: string): TopItem[] {
  const rows = rowsOf<Pick<TopItem, 'id' | 'number' | 'title'> & { level: number; texts: string }>(
    db,
    `SELECT id, number, title, level, (SELECT json_group_array(text ORDER BY position) FROM decisions WHERE item = i.id) AS texts
      FROM items i WHERE meeting = ? ORDER BY position`,
    document,
  );
  const items: TopItem[] = [];
  for (const { level, texts, ...item } of rows) {
    if (level === 1 || items.length === 0) items.push({ ...item, document, decisions: [] });
    items.at(-1)?.decisions.push(...JSON.parse(texts));
  }
  return items;
}
