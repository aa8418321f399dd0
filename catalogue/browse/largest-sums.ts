// Lists the sums that nobody has confirmed, largest first. A few of them usually make most of a total.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { shownOrganization } from '#schemas/organization.ts';
import { rowsOf } from '../check-up/rows.ts';
import { currentBodyId } from '../current-ids.ts';
import { defineAssumedCurrency } from '../links/currencies.ts';
import { inOrganization, organizationField } from '../organizations.ts';
import { reasonLeftOut } from './left-out.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';
import { amountsWithIds, inScope, type ListedAmount, listedAmount, scopeValues } from './spending.ts';
import { type SpendingScope, scopeQuery } from './spending-schema.ts';
import { withinScope } from './topic-spending.ts';

/** The share of the money from which a total is confirmed well enough to quote. */
const enoughShare = 0.9;

export const largestQuery = z.strictObject({
  body: typedText.optional().describe('id of a body, or `none` for the meetings without one; default: all'),
  year: typedText.optional().describe('`none` for the meetings without a date; default: all'),
  organization: scopeQuery.shape.organization,
  from: scopeQuery.shape.from,
  until: scopeQuery.shape.until,
  currency: typedText.optional().describe('omit it for the amounts without one'),
  status: z
    .enum(['counted', 'uncounted', 'possible', 'outside', 'left-out'])
    .optional()
    .describe(
      'limits `sums`, `openTotal`, `unconfirmed` and `remaining` to those sums, where `possible` means counted or unknown; default: all but `left-out`',
    ),
  limit: pageSize(20),
});

const sumToCheck = listedAmount
  .pick({
    id: true,
    document: true,
    date: true,
    number: true,
    title: true,
    value: true,
    currency: true,
    verbatim: true,
  })
  .extend({
    ...listedAmount.pick({ line: true, page: true, start: true, end: true }).shape,
    body: optionalText,
    organization: shownOrganization,
    status: z
      .enum(['counted', 'unknown', 'outside', 'left-out'])
      .describe('`outside`: printed in a decided item, but in no decision'),
    itemTotal: z.number().describe('the other money that is counted for its item'),
    amount: listedAmount.nullable().describe('null if it is outside the decisions'),
  });
export type SumToCheck = z.infer<typeof sumToCheck>;

export const largestSums = z.object({
  total: z.number().describe('adopted expenditure'),
  confirmedTotal: z.number().describe('the part of it that a person or a model has confirmed'),
  unknownTotal: z.number().describe('the sum of the amounts that are left out although they may be expenditure'),
  openTotal: z.number().describe('all unconfirmed sums, whether they are counted, unknown or outside the decisions'),
  remaining: z
    .int()
    .describe('the sums to confirm until `confirmedTotal` is nine tenths of it and `openTotal` together'),
  unconfirmed: z.int().describe('how many sums `openTotal` has'),
  uncounted: z.int().describe('how many sums are unknown or outside the decisions'),
  outside: z.int().describe('how many of those are outside the decisions'),
  leftOut: z.int().describe('how many sums of decisions are left out, although nobody has confirmed that'),
  largestLeftOut: z.number().describe('of those'),
  sums: z.array(sumToCheck).describe('unconfirmed, largest first'),
});
export type LargestSums = z.infer<typeof largestSums>;

export type SumRow = Omit<SumToCheck, 'amount' | 'itemTotal'> & {
  readonly item: string;
  readonly isConfirmed: number;
} & Pick<ListedAmount, 'reason'>;

/** Left to itself, SQLite reads all sums again for each meeting. */
const allSums = (condition: string): string => `WITH s AS MATERIALIZED (
    SELECT a.id, x.item, a.value, a.currency, a.verbatim, '' AS line, a.page, a.text_start AS start, a.text_end AS "end",
        CASE WHEN a.counted THEN 'counted' WHEN a.unknown THEN 'unknown' ELSE 'left-out' END AS status,
        a.counted AND a.confirmed_by NOT NULL AS isConfirmed, ${reasonLeftOut} AS reason
      FROM amounts a JOIN decisions x ON x.id = a.decision WHERE a.counted OR a.unknown OR a.confirmed_by IS NULL
    UNION ALL SELECT id, item, value, currency, verbatim, '', page, text_start, text_end, 'counted', 1, NULL FROM item_amounts WHERE counted
    UNION ALL SELECT o.item || '@' || o.text_start, o.item, o.value, coalesce(o.currency, assumed_currency(o.verbatim, z.default_currency)), o.verbatim,
        replace(o.line, char(9), ' · '), o.page, o.text_start, o.text_end, 'outside', 0, NULL
      FROM outside_sums o JOIN items i ON i.id = o.item JOIN link_signatures z ON z.meeting = i.meeting)
  SELECT s.*, i.meeting AS document, i.number, i.title, m.date, b.name AS body
  FROM s CROSS JOIN items i ON i.id = s.item CROSS JOIN meetings m ON m.id = i.meeting AND m.preferred LEFT JOIN bodies b ON b.id = m.body_id
  WHERE (?1 IS NULL OR coalesce(m.body_id, 'none') = ?1) AND (?2 IS NULL OR coalesce(substr(m.date, 1, 4), 'none') = ?2)
    AND (?4 IS NULL OR substr(m.date, 1, 4) >= ?4) AND (?5 IS NULL OR substr(m.date, 1, 4) <= ?5)
    AND s.currency IS ?3 AND ${condition} ORDER BY abs(s.value) DESC, m.date, s.id`;

export const totalOf = (rows: readonly Pick<SumRow, 'value'>[]): number =>
  Math.round(100 * rows.reduce((sum, { value }) => sum + value, 0)) / 100;

type Query = z.infer<typeof largestQuery>;

/** Largest first, also the confirmed ones that are counted. */
export function sumRows(
  db: DatabaseSync,
  { organization, body, year, currency, from, until }: Omit<Query, 'status' | 'limit'>,
): SumRow[] {
  defineAssumedCurrency(db);
  return rowsOf<SumRow>(
    db,
    allSums(inOrganization(db, organization, 'm.scope')),
    body ? currentBodyId(db, body) : null,
    year ?? null,
    currency ?? null,
    from ?? null,
    until ?? null,
  );
}

const selections: Readonly<Record<NonNullable<Query['status']>, readonly SumRow['status'][]>> = {
  counted: ['counted'],
  uncounted: ['unknown', 'outside'],
  possible: ['counted', 'unknown'],
  outside: ['outside'],
  'left-out': ['left-out'],
};

const sizesOf = (rows: readonly SumRow[]): { value: number }[] => rows.map(({ value }) => ({ value: Math.abs(value) }));

export function listLargest(db: DatabaseSync, query: Query): LargestSums {
  const { status: wanted, limit } = query;
  const rows = sumRows(db, query);
  const counted = rows.filter(({ status }) => status === 'counted');
  const open = rows.filter(
    ({ isConfirmed, status }) => !isConfirmed && (wanted ? selections[wanted].includes(status) : status !== 'left-out'),
  );
  const leftOut = rows.filter(({ status }) => status === 'left-out');
  const sizes = sizesOf(open);
  const [confirmedTotal, openTotal] = [totalOf(rows.filter(({ isConfirmed }) => isConfirmed)), totalOf(sizes)];
  let lacking = enoughShare * (confirmedTotal + openTotal) - confirmedTotal;
  let remaining = 0;
  while (lacking > 0 && remaining < sizes.length) lacking -= sizes[remaining++]?.value ?? 0;
  const shown = open.slice(0, limit);
  const amounts = amountsWithIds(
    db,
    shown.map(({ id }) => id),
  );
  const fieldOf = organizationField(db);
  const sums = shown.map((row) => {
    const amount = amounts.find(({ id }) => id === row.id) ?? null;
    const itemTotal = totalOf(counted.filter(({ id, item }) => item === row.item && id !== row.id));
    return { ...row, ...fieldOf(row.document), line: amount?.line ?? row.line, itemTotal, amount };
  });
  return largestSums.parse({
    total: totalOf(counted),
    confirmedTotal,
    unknownTotal: totalOf(sizesOf(rows.filter(({ status }) => status === 'unknown'))),
    openTotal,
    remaining,
    unconfirmed: open.length,
    uncounted: rows.length - counted.length - leftOut.length,
    outside: rows.filter(({ status }) => status === 'outside').length,
    leftOut: leftOut.length,
    largestLeftOut: Math.abs(leftOut[0]?.value ?? 0),
    sums,
  });
}

/** For each currency. A few meetings usually have most of the money, and the model can be asked again for the next. */
const meetingsToRead = 10;

/** The meetings with the largest unchecked and unknown sums, among those that no model or person has read. */
export function meetingsWithLargestSums(db: DatabaseSync, scope: SpendingScope = {}): string[] {
  const sql = `${withinScope(db, scope)}SELECT DISTINCT meeting FROM (
      SELECT x.meeting, row_number() OVER (PARTITION BY x.currency ORDER BY total(abs(x.value)) DESC, x.meeting) AS place
      FROM decision_amounts x JOIN documents d ON d.id = x.meeting
      WHERE (x.counted OR x.unknown) AND x.confirmed_by IS NULL AND NOT x.reviewed AND d.read_by IS NULL
        AND d.restricted IS NOT 1 AND ${inScope}
      GROUP BY x.currency, x.meeting) WHERE place <= ${meetingsToRead}`;
  return rowsOf<{ meeting: string }>(db, sql, ...scopeValues(db, scope)).map(({ meeting }) => meeting);
}
