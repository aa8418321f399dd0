// Summarises one meeting, and lists the latest business. Both read only the rows of their own meetings.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { organizationFilter } from '#schemas/organization.ts';
import { rowsOf } from '../check-up/rows.ts';
import { readEntries } from '../decisions/entries.ts';
import { rowsIn } from '../decisions/extent.ts';
import { listedVoteOf, rowReader } from '../decisions/rows.ts';
import { listedDecision, listedVote } from '../decisions/schema.ts';
import type { CountedVote } from '../decisions/votes.ts';
import { inOrganization } from '../organizations.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { isHeld, isMeeting, organizationName } from '../tables/views.ts';
import type { meetingQuery } from './meeting.ts';
import { listPaperLinks } from './papers.ts';
import { optionalText, pageSize } from './parameters.ts';

const paper = z.object({ id: z.string(), name: z.string() });
const attachment = z.object({
  name: z.string(),
  paper: optionalText.describe('id of its file, if the archive has it'),
});

const summaryItem = z.object({
  id: z.string(),
  document: z.string(),
  fact: z.string().describe('JSON Pointer into its record'),
  number: optionalText,
  title: z.string(),
  level: z.int(),
  closed: z.coerce.boolean(),
  decisions: z.array(listedDecision),
  votes: z.array(listedVote.extend({ motion: optionalText, fact: z.string() })).describe('those of no decision'),
  attachments: z.array(attachment),
});
export type SummaryItem = z.infer<typeof summaryItem>;

export const meetingSummary = z.object({
  id: z.string().describe('of its main document'),
  isPaper: z.coerce.boolean().describe('true if the document is no minutes; all lists are then empty'),
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  startTime: optionalText,
  location: optionalText,
  partlyRead: z.boolean().describe('true if some of its pages were not read'),
  attendance: z.array(z.object({ name: z.string(), person: optionalText, role: z.string(), status: z.string() })),
  items: z.array(summaryItem).describe('of all its parts, in order'),
  attachments: z.array(attachment).describe('those of no item'),
  papers: z.array(paper).describe('those that are no listed attachment'),
});
export type MeetingSummary = z.infer<typeof meetingSummary>;

const partsOf = (db: DatabaseSync, meeting: string): string[] =>
  rowsOf<{ id: string }>(
    db,
    'SELECT id FROM meetings WHERE meeting_key = ? AND part NOT NULL ORDER BY part',
    meeting,
  ).map(({ id }) => id);

/** Any version or extract of a meeting gives the same summary. */
export function summaryOf(db: DatabaseSync, { id }: z.infer<typeof meetingQuery>): MeetingSummary | null {
  const [heading] = rowsOf<{ id: string; isPaper: number }>(
    db,
    `SELECT m.id, NOT ${isHeld('d')} AS isPaper, ${organizationName} AS organization, ${shownBodyName('m')} AS body,
        m.date, m.start_time AS startTime, m.location
      FROM meetings own JOIN documents d ON d.id = own.id
        JOIN meetings m ON m.id = iif(${isHeld('d')}, own.meeting_key, own.id) WHERE own.id = ?`,
    id,
  );
  if (heading === undefined) return null;
  const parts = heading.isPaper ? [] : partsOf(db, heading.id);
  const read = rowsIn(db, parts);
  const unread = read(
    (within) => `SELECT id FROM documents WHERE +status = 'partly-read' AND ${within('id', 'documents')}`,
  );
  const attendance = read<{ name: string; person: string | null }>(
    (within) => `SELECT coalesce(p.name, a.name) AS name, a.person, a.role, a.status FROM attendance a
      JOIN meetings m ON m.id = a.meeting LEFT JOIN people p ON p.id = a.person
      WHERE ${within('a.meeting', 'documents')} ORDER BY m.part, a.position`,
  );
  const attachments = Map.groupBy(
    read<{ item: string | null }>(
      (within) => `SELECT item, name, (SELECT min(paper) FROM paper_links WHERE attachment = a.id) AS paper
        FROM attachments a WHERE ${within('meeting', 'documents')} ORDER BY position`,
    ),
    ({ item }) => item,
  );
  const links = heading.isPaper ? [] : listPaperLinks(db, heading.id).filter((link) => link.attachment === null);
  return meetingSummary.parse({
    ...heading,
    partlyRead: unread.length > 0,
    // Each extract may repeat the attendance.
    attendance: [...Map.groupBy(attendance, ({ name, person }) => person ?? name).values()].map(([first]) => first),
    items: itemsOf(db, parts).map((item) => ({ ...item, attachments: attachments.get(item.id) ?? [] })),
    attachments: attachments.get(null) ?? [],
    papers: Array.from(new Map(links.map((link) => [link.paper, link.paperName])), ([id, name]) => ({ id, name })),
  });
}

function itemsOf(db: DatabaseSync, parts: readonly string[]): Omit<SummaryItem, 'attachments'>[] {
  const read = rowsIn(db, parts);
  const entries = readEntries(db, parts);
  const decisions = Map.groupBy(entries.map(rowReader(db)), ({ item }) => item);
  const shown = new Set(entries.flatMap(({ votes }) => votes.map(({ id }) => id)));
  const votes = read<CountedVote & { motion: string | null; position: number }>(
    (within) => `SELECT * FROM votes WHERE ${within('item', 'items')} ORDER BY position`,
  ).filter(({ id }) => !shown.has(id));
  return read<Omit<SummaryItem, 'attachments' | 'decisions' | 'votes'>>(
    (
      within,
    ) => `SELECT i.id, m.id AS document, '/items/' || (i.position - 1) AS fact, i.number, i.title, i.level, i.closed
      FROM items i JOIN meetings m ON m.id = i.meeting WHERE ${within('i.meeting', 'documents')} ORDER BY m.part, i.position`,
  ).map((item) => ({
    ...item,
    decisions: decisions.get(item.id) ?? [],
    votes: votes
      .filter((vote) => vote.item === item.id)
      .map((vote) => ({
        ...listedVoteOf(vote, { item: item.id, deciding: null }),
        motion: vote.motion,
        fact: `${item.fact}/votes/${vote.position - 1}`,
      })),
  }));
}

export const latestQuery = z.strictObject({ organization: organizationFilter, limit: pageSize(5) });
export const latestBusiness = z.object({ decisions: z.array(listedDecision).describe('the newest meeting first') });
export type LatestBusiness = z.infer<typeof latestBusiness>;

/** The decisions of a meeting stay in printed order. */
export function latestBusinessOf(
  db: DatabaseSync,
  { organization, limit }: z.infer<typeof latestQuery>,
): LatestBusiness {
  const meetings = rowsOf<{ id: string }>(
    db,
    `SELECT m.id FROM meetings m INDEXED BY meetings_by_date WHERE coalesce(m.date, '') > '' AND ${isMeeting('m')}
        AND ${inOrganization(db, organization, 'm.scope')}
        AND EXISTS (SELECT 1 FROM meetings p CROSS JOIN items i ON i.meeting = p.id CROSS JOIN decisions x ON x.item = i.id
          WHERE p.meeting_key = m.id AND p.part NOT NULL AND +x.kind = 'business')
      ORDER BY coalesce(m.date, '') DESC, m.id DESC LIMIT ?`,
    limit,
  );
  const entries = meetings
    .values()
    .flatMap(({ id }) => readEntries(db, partsOf(db, id)))
    .filter(({ kind }) => kind === 'business');
  return { decisions: entries.take(limit).map(rowReader(db)).toArray() };
}
