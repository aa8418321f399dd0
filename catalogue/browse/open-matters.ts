// Lists the postponed and referred matters of which no later mention was found, a page at a time.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { organizationFilter } from '#schemas/organization.ts';
import { corporaOf, laterItems, similarItems } from '../facets/similar.ts';
import { inOrganization } from '../organizations.ts';
import { bodiesNamed } from '../search/filters.ts';
import { meetingsOfBodies } from '../tables/meeting-bodies.ts';
import { organizationName } from '../tables/views.ts';
import { optionalText, pageSize, typedText, wordMatcher } from './parameters.ts';

export const openMattersQuery = z.strictObject({
  q: typedText.default('').describe('words in the title, case number, body, organization or date'),
  organization: organizationFilter,
  body: typedText.min(1).optional().describe('id or name of a body'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(50),
});

const laterItem = z.object({ item: z.string(), title: z.string(), body: optionalText, date: optionalText });

const openMatter = z.object({
  item: z.string(),
  document: z.string(),
  organization: optionalText,
  body: optionalText,
  date: optionalText,
  number: optionalText,
  title: z.string(),
  closed: z.boolean(),
  caseId: optionalText,
  caseNumber: optionalText,
  outcome: z.string(),
  text: z.string(),
  operative: optionalText,
  page: z.int().nullable(),
  laterMeetings: z.int().describe('catalogued meetings of the body since then'),
  unconfirmed: z.boolean().describe('true if the outcome may be misread'),
  likeliest: laterItem.nullable().describe('the most similar later item, which may or may not be the same matter'),
});
export type OpenMatter = z.infer<typeof openMatter>;

export const openMatterPage = z.object({ matters: z.array(openMatter).describe('newest first'), next: optionalText });
export type OpenMatterPage = z.infer<typeof openMatterPage>;

export function listOpenMatters(
  db: DatabaseSync,
  { q, organization, body, cursor, limit }: z.infer<typeof openMattersQuery>,
): OpenMatterPage {
  db.function('has_words', wordMatcher(q));
  // The page is chosen first, because counting the later meetings of every matter would be slow.
  const rows = db
    .prepare(
      `SELECT o.*, meeting AS document, coalesce(body_name, body) AS body, item_number AS number, case_id AS caseId,
          (SELECT ${organizationName} FROM meetings m WHERE m.id = o.meeting) AS organization,
          case_number AS caseNumber, later_meetings AS laterMeetings
        FROM open_matters o WHERE decision IN (SELECT decision FROM open_matters
          WHERE has_words(concat_ws(' ', title, case_number, body, organization, date))
            AND (?1 IS NULL OR meeting IN ${meetingsOfBodies('SELECT value FROM json_each(?1)')})
            AND ${inOrganization(db, organization, '(SELECT scope FROM meetings WHERE id = meeting)')}
          ORDER BY date DESC, meeting, page, decision LIMIT ?2 OFFSET ?3)
        ORDER BY date DESC, meeting, page, decision`,
    )
    .all(body === undefined ? null : JSON.stringify(bodiesNamed(db, body)), limit + 1, cursor);
  const corpora = corporaOf(db);
  return openMatterPage.parse({
    matters: rows.slice(0, limit).map((row) => ({
      ...row,
      closed: row.closed === 1,
      unconfirmed: row.unconfirmed === 1,
      likeliest: similarItems(db, String(row.item), 1, laterItems, corpora)[0] ?? null,
    })),
    next: rows.length > limit ? String(cursor + limit) : null,
  });
}
