// Gives each body's spending by year, and lists the amounts behind a figure.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { currentBodyId } from '../lookup.ts';
import { adopted, sqlList } from '../outcomes.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';

const currency = optionalText.describe('ISO 4217; null if the minutes do not show which currency it is');

const spendingYear = z.object({
  bodyId: optionalText,
  body: optionalText,
  organization: optionalText,
  year: optionalText,
  currency,
  total: z.number().describe('adopted expenditure'),
  decisions: z.int().describe('behind the total'),
  unknownTotal: z.number().describe('the sum of the amounts that are left out although they may be expenditure'),
});
export type SpendingYear = z.infer<typeof spendingYear>;

export const spendingYears = z.object({ years: z.array(spendingYear).describe('by body, currency and year') });
export type SpendingYears = z.infer<typeof spendingYears>;

export function listSpending(db: DatabaseSync): SpendingYears {
  const years = db.prepare(
    `SELECT body_id AS bodyId, body_name AS body, organization, year, currency, coalesce(total, 0) AS total, decisions,
        unknown_total AS unknownTotal
      FROM expenditure_totals ORDER BY organization, body_name, body_id, currency NULLS LAST, year NULLS LAST`,
  );
  return spendingYears.parse({ years: years.all() });
}

const status = z.enum(['counted', 'unknown', 'left-out']);
export type AmountStatus = z.infer<typeof status>;

export const amountsQuery = z.strictObject({
  body: typedText.optional().describe('id of a body; omit it for the meetings without one'),
  year: typedText.optional().describe('omit it for the meetings without a date'),
  currency: typedText.optional().describe('omit it for the amounts without one'),
  status: status.default('counted'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(100),
});

const listedAmount = z.object({
  id: z.string(),
  document: z.string(),
  decision: z.string(),
  position: z.int().describe('among the amounts of the decision, from 1'),
  date: optionalText,
  number: optionalText,
  title: z.string(),
  outcome: z.string(),
  text: z.string(),
  operative: optionalText,
  value: z.number(),
  currency,
  verbatim: z.string(),
  kind: optionalText,
  page: z.int().nullable(),
  start: z.int().nullable().describe('offset into the canonical text'),
  end: z.int().nullable(),
});
export type ListedAmount = z.infer<typeof listedAmount>;

export const amountPage = z.object({ amounts: z.array(listedAmount).describe('oldest first'), next: optionalText });
export type AmountPage = z.infer<typeof amountPage>;

/** The amounts of decisions that were not adopted are in no list. */
export function listAmounts(db: DatabaseSync, query: z.infer<typeof amountsQuery>): AmountPage {
  const { body = null, year = null, cursor, limit } = query;
  const rows = db
    .prepare(
      `SELECT x.*, a.id, a.position, x.meeting AS document, x.item_number AS number, a.text_start AS start, a.text_end AS "end"
        FROM decision_amounts x JOIN amounts a ON a.id = x.amount
        WHERE x.body_id IS ? AND substr(x.date, 1, 4) IS ? AND x.currency IS ?
          AND x.outcome IN ${sqlList([...adopted, 'unknown'])}
          AND CASE WHEN x.counted THEN 'counted' WHEN x.unknown THEN 'unknown' ELSE 'left-out' END = ?
        ORDER BY x.date, x.meeting, a.rowid LIMIT ? OFFSET ?`,
    )
    .all(body && currentBodyId(db, body), year, query.currency ?? null, query.status, limit + 1, cursor);
  return amountPage.parse({ amounts: rows.slice(0, limit), next: rows.length > limit ? String(cursor + limit) : null });
}
