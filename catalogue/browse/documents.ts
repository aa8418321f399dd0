// Lists documents by meeting date, a page at a time.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { publicationAnswer } from '#schemas/edits/publication-answer.ts';
import { organizationFilter } from '#schemas/organization.ts';
import { documentKind } from '#schemas/record.ts';
import { currentBodyId } from '../current-ids.ts';
import { inOrganization } from '../organizations.ts';
import { itemCount } from '../tables/items.ts';
import { meetingsOfBodies, shownBodyName } from '../tables/meeting-bodies.ts';
import { isGraded, isMeeting } from '../tables/views.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';
import { type Condition, textConditions } from './text-filter.ts';

export const grade = z.enum(['excellent', 'good', 'fair', 'poor']);
const review = z.enum(['unreviewed', 'corrected', 'reviewed']);

export const publicationStatus = z.enum(['waiting', 'public', 'withheld']);
const undecided = '(SELECT count(*) FROM disputes WHERE document = d.id AND NOT decided)';

export const documentsQuery = z.strictObject({
  q: typedText.optional().describe('words in the file path, shelf mark, body, organization or date'),
  organization: organizationFilter,
  body: typedText.optional().describe('id of a body, or `none`'),
  year: z
    .string()
    .regex(/^(?:\d{4}|none)$/)
    .optional(),
  grade: grade.optional(),
  review: z
    .enum([...review.options, 'disputed'])
    .optional()
    .describe('`disputed`: with an undecided dispute'),
  cleared: z.enum(['true', 'false']).optional().describe('for publication, by itself or by a review'),
  publication: publicationStatus
    .optional()
    .describe('`waiting` lacks a clearance; `withheld` is not public even with one'),
  extracts: z
    .enum(['listed', 'nested'])
    .optional()
    .describe(
      '`nested`: a meeting has one row, which holds its extracts. Only the filters `body` and `year` keep that.',
    ),
  only: z.literal('meetings').optional().describe('one row for each meeting that was held, with its papers'),
  order: z.enum(['newest', 'oldest']).default('newest').describe('undated documents count as the oldest'),
  cursor: z
    .string()
    .regex(/^[\d-]{0,10}_[0-9a-f]{64}$/)
    .optional()
    .describe('`next` of the previous page'),
  limit: pageSize(50),
});
/** The catalogue alone cannot tell what is public, so the caller gives the `ids` for the filter `publication`. */
export type DocumentsQuery = z.infer<typeof documentsQuery> & { readonly ids?: readonly string[] | undefined };

const documentRow = z.object({
  id: z.string(),
  name: z.string(),
  path: optionalText.describe('within the imported folder or ZIP file'),
  file: z.string().describe('the id of its file, which the meetings of a volume share'),
  kind: documentKind,
  shelfMark: optionalText,
  restricted: z.boolean().describe('true if supplied metadata withholds it from the public'),
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  status: z.enum(['read', 'partly-read']),
  grade,
  review: review.nullable(),
  cleared: z.boolean().describe('for publication, by itself or by a review'),
  publicationAnswer: publicationAnswer
    .nullable()
    .describe('whether its file is already public; null in the public view'),
  supersededBy: optionalText.describe('the preferred version of this document'),
  extract: z.boolean().describe('true if it holds one item of a meeting that has other files'),
  firstPage: z.int(),
  pages: z.int(),
  items: z.int(),
  issues: z.int().describe('warnings and errors'),
  disputes: z.int().describe('those that are undecided'),
});

const listedDocument = documentRow.extend({
  meeting: z
    .object({ pages: z.int(), items: z.int(), extracts: z.array(documentRow) })
    .optional()
    .describe('with `extracts=nested`: the totals of the meeting, and all its extracts in order'),
  papers: z
    .array(z.object({ id: z.string(), name: z.string() }))
    .optional()
    .describe('with `only=meetings`: those that are linked to the meeting'),
});
export type ListedDocument = z.infer<typeof listedDocument>;

export const documentPage = z.object({ documents: z.array(listedDocument), next: optionalText });
export type DocumentPage = z.infer<typeof documentPage>;

/** The tables to read, and the columns by which the first of them is sorted. */
interface Scan {
  readonly tables: string;
  readonly date: string;
  readonly id: string;
  /** The chosen body also has meetings that are filed under another, so its own index does not hold them all. */
  readonly hasJoint?: boolean;
}

function scanFor(db: DatabaseSync, { q, body }: DocumentsQuery): Scan {
  const joint = db.prepare('SELECT 1 FROM meeting_bodies WHERE body_id = ? AND position > 1');
  const hasJoint = !!body && joint.get(currentBodyId(db, body)) !== undefined;
  if (q && !body) return { tables: 'filter_texts t CROSS JOIN meetings m ON m.id = t.id', date: 't.date', id: 't.id' };
  const meetings = `meetings m INDEXED BY ${body && !hasJoint ? 'meetings_by_body_and_date' : 'meetings_by_date'}`;
  const tables = q ? `${meetings} CROSS JOIN filter_texts t ON t.id = m.id` : meetings;
  // The date must match the expression in `browseIndices`.
  return { tables, date: "coalesce(m.date, '')", id: 'm.id', hasJoint };
}

const selectRows = (tables: string): string =>
  `SELECT d.id, d.name, coalesce(b.organization, m.organization) AS organization, ${shownBodyName('m')} AS body,
      m.date, d.status, d.grade, d.review, m.superseded_by AS supersededBy, m.extract, d.first_page AS firstPage, d.pages,
      d.file_id AS file, d.kind, d.path, d.shelf_mark AS shelfMark, d.restricted, d.cleared,
      d.publication_answer AS publicationAnswer,
      ${itemCount} AS items,
      (SELECT count(*) FROM issues WHERE document = d.id AND severity <> 'info') AS issues,
      ${undecided} AS disputes
    FROM ${tables} CROSS JOIN documents d ON d.id = m.id LEFT JOIN bodies b ON b.id = m.body_id`;

const parseRow = (row: Record<string, unknown>): ListedDocument =>
  documentRow.parse({
    ...row,
    restricted: row.restricted === 1,
    cleared: row.cleared === 1,
    extract: row.extract === 1,
  });

/** Other filters are about single files, and must find each extract. */
const isNested = ({ extracts, q, grade, review, cleared, publication }: DocumentsQuery): boolean =>
  extracts === 'nested' && !(q || grade || review || cleared || publication);

/** Adds to the main document of a meeting its extracts, if it has any. */
function extractNester(db: DatabaseSync): (row: ListedDocument) => ListedDocument {
  const statement = db.prepare(
    `${selectRows('meetings m')} WHERE m.meeting_key = ? AND (m.extract OR m.part NOT NULL)
      ORDER BY m.part NULLS LAST, (SELECT position FROM items WHERE id = m.extract_of), d.name, d.id`,
  );
  const hasExtracts = db.prepare('SELECT 1 FROM meetings WHERE meeting_key = ? AND extract');
  return (row) => {
    if (hasExtracts.get(row.id) === undefined) return row;
    const all = statement.all(row.id).map(parseRow);
    const total = (field: 'pages' | 'items'): number =>
      all.reduce((sum, each) => sum + (each.supersededBy === null ? each[field] : 0), 0);
    const extracts = all.filter(({ extract }) => extract);
    return { ...row, meeting: { pages: total('pages'), items: total('items'), extracts } };
  };
}

function paperLister(db: DatabaseSync): (row: ListedDocument) => ListedDocument {
  const statement = db.prepare(
    `SELECT DISTINCT p.id, p.name FROM meetings own CROSS JOIN meetings m ON m.meeting_key = own.meeting_key
      CROSS JOIN paper_links l ON l.meeting = m.id CROSS JOIN documents p ON p.id = l.paper
      WHERE own.id = ? AND +m.preferred ORDER BY p.kind, p.name, p.id`,
  );
  return (row) => ({ ...row, papers: listedDocument.shape.papers.parse(statement.all(row.id)) });
}

/**
 * Only documents with a record are listed, so the public catalogue does not reveal withheld ones. With `until`, a
 * cursor, no later row is read.
 */
export function listDocumentPage(db: DatabaseSync, query: DocumentsQuery, until?: string): DocumentPage {
  const scan = scanFor(db, query);
  const conditions = [...conditionsOf(db, query, scan), ...(query.q ? textConditions(db, query.q) : [])];
  if (query.only) conditions.push([`+${isMeeting('m')}`]);
  else if (isNested(query)) conditions.push(['(NOT m.extract OR m.id = m.meeting_key)']);
  if (until) conditions.unshift(cursorCondition(until, query.order === 'newest' ? '>=' : '<=', scan));
  const direction = query.order === 'newest' ? 'DESC' : 'ASC';
  const rows = db
    .prepare(
      `${selectRows(scan.tables)}
        WHERE ${conditions.map(([sql]) => sql).join(' AND ') || 'true'}
        ORDER BY ${scan.date} ${direction}, ${scan.id} ${direction} LIMIT ?`,
    )
    .all(...conditions.flatMap(([, ...values]) => values), query.limit + 1);
  const listed = rows.slice(0, query.limit).map(parseRow);
  const nested = isNested(query) ? listed.map(extractNester(db)) : listed;
  const documents = query.only ? nested.map(paperLister(db)) : nested;
  const last = rows.length > query.limit ? documents.at(-1) : undefined;
  return { documents, next: last ? `${last.date ?? ''}_${last.id}` : null };
}

/** The cursor of the row that a query reaches after it has read `rows` others. Undefined if it ends before. */
export function cursorAfter(
  db: DatabaseSync,
  { body, year, order, cursor, limit }: DocumentsQuery,
  rows: number,
): string | undefined {
  const indexed = { body, year, order, cursor, limit };
  const scan = scanFor(db, indexed);
  const conditions = conditionsOf(db, indexed, scan);
  const direction = order === 'newest' ? 'DESC' : 'ASC';
  const row = db
    .prepare(
      `SELECT ${scan.date} AS day, m.id FROM ${scan.tables}
        WHERE ${conditions.map(([sql]) => sql).join(' AND ') || 'true'}
        ORDER BY ${scan.date} ${direction}, m.id ${direction} LIMIT 1 OFFSET ?`,
    )
    .get(...conditions.flatMap(([, ...values]) => values), rows);
  return row && `${row.day}_${row.id}`;
}

function cursorCondition(
  cursor: string,
  operator: '<' | '>' | '<=' | '>=',
  { date, id }: Omit<Scan, 'tables'>,
): Condition {
  const [day = '', last = ''] = cursor.split('_');
  // SQLite does not seek in an expression index for a row value alone.
  return [`${date} ${operator[0]}= ? AND (${date}, ${id}) ${operator} (?, ?)`, day, day, last];
}

function conditionsOf(
  db: DatabaseSync,
  { organization, body, year, grade, review, cleared, ids, order, cursor }: DocumentsQuery,
  { date, id, hasJoint }: Scan,
): Condition[] {
  const conditions: Condition[] = [];
  if (cursor) conditions.push(cursorCondition(cursor, order === 'newest' ? '<' : '>', { date, id }));
  if (organization) conditions.push([inOrganization(db, organization)]);
  const isOfBody = hasJoint ? `+m.id IN ${meetingsOfBodies('?')}` : 'm.body_id IS ?';
  if (body) conditions.push([isOfBody, body === 'none' ? null : currentBodyId(db, body)]);
  if (year) conditions.push(year === 'none' ? [`${date} = ''`] : [`${date} BETWEEN ? AND ?`, year, `${year}-12-31`]);
  if (grade) conditions.push([`d.grade = ? AND ${isGraded('d')}`, grade]);
  if (review === 'disputed') conditions.push([`${undecided} > 0`]);
  else if (review) conditions.push(['d.review = ?', review]);
  if (cleared) conditions.push(['d.cleared = ?', cleared === 'true' ? 1 : 0]);
  if (ids) conditions.push(['+d.id IN (SELECT value FROM json_each(?))', JSON.stringify(ids)]);
  return conditions;
}

export const meetingDates = z.object({
  dates: z.record(z.string(), optionalText).describe('by document id'),
  kinds: z.record(z.string(), documentKind).describe('by document id, as the catalogue has settled them'),
});
export type MeetingDates = z.infer<typeof meetingDates>;

export function meetingDatesOf(db: DatabaseSync, file: string): MeetingDates {
  const rows = db.prepare('SELECT id, date, kind FROM documents JOIN meetings USING (id) WHERE file_id = ?').all(file);
  const byId = (column: string): object => Object.fromEntries(rows.map((row) => [row.id, row[column]]));
  return meetingDates.parse({ dates: byId('date'), kinds: byId('kind') });
}
