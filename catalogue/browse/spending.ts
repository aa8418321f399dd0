// Gives each body's spending by year, and lists the amounts behind a figure.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { rowsOf } from '../check-up/rows.ts';
import { currentBodyId } from '../current-ids.ts';
import { sharedTerms } from '../facets/terms.ts';
import { lineReader } from '../links/amount-lines.ts';
import { defineAssumedCurrency } from '../links/currencies.ts';
import { rules } from '../links/rules.ts';
import { dayOrNull } from '../links/values.ts';
import { aroundAmount } from '../look-alikes/wording.ts';
import { inOrganization, organizationField } from '../organizations.ts';
import { adopted } from '../outcomes.ts';
import { isHeld } from '../tables/views.ts';
import { reasonLeftOut } from './left-out.ts';
import { noPayee } from './no-payee.ts';
import { optionalText, pageSize, typedText } from './parameters.ts';
import {
  currency,
  type LeftOutSum,
  leftOutReason,
  leftOutSum,
  type SpendingScope,
  type SpendingYears,
  spendingOptions,
  spendingYears,
} from './spending-schema.ts';
import { withinScope } from './topic-spending.ts';

/** The public catalogue has a bare row for each document that it withholds. */
const isUnread = `status <> 'read' AND NOT (status = 'unread' AND withheld NOT NULL)`;

export function listSpending(db: DatabaseSync, topic?: SpendingScope['topic'], organization?: string): SpendingYears {
  const within = withinScope(db, { topic, organization });
  const years = db.prepare(
    `${within}SELECT body_id AS bodyId, body_name AS body, organization, year, currency, coalesce(total, 0) AS total, decisions,
        unknown_total AS unknownTotal, confirmed_total AS confirmedTotal
      FROM expenditure_totals ORDER BY organization, body_name, body_id, currency NULLS LAST, year NULLS LAST`,
  );
  const meetings = db.prepare(
    `SELECT bodyId, b.name AS body, b.organization, year, count(*) AS meetings, sum(spends) AS withAmounts, sum(read) AS read
      FROM (SELECT m.body_id AS bodyId, substr(m.date, 1, 4) AS year,
          max(m.id IN (SELECT meeting FROM decision_amounts WHERE counted OR unknown
            UNION ALL SELECT meeting FROM amounts_without_decision WHERE counted)) AS spends,
          max(m.id IN (SELECT meeting FROM decision_amounts UNION ALL SELECT meeting FROM amounts_without_decision)) AS has_sums,
          min(d.review IS 'reviewed' OR d.read_by NOT NULL) AS read
        FROM meetings m JOIN documents d ON d.id = m.id WHERE m.preferred AND ${inOrganization(db, organization, 'm.scope')}
        GROUP BY bodyId, year, m.meeting_key HAVING has_sums OR max(${isHeld('d')}))
      LEFT JOIN bodies b ON b.id = bodyId GROUP BY bodyId, year ORDER BY b.organization, body, bodyId, year NULLS LAST`,
  );
  const leftOut = db.prepare(
    `${within}SELECT bodyId, b.name AS body, b.organization, year, currency, count(*) AS sums, max(abs(value)) AS largest
      FROM (SELECT body_id AS bodyId, substr(date, 1, 4) AS year, currency, value FROM decision_amounts WHERE NOT (counted OR unknown)
        UNION ALL SELECT body_id, substr(date, 1, 4), currency, value FROM amounts_without_decision WHERE NOT counted)
      LEFT JOIN bodies b ON b.id = bodyId GROUP BY bodyId, year, currency ORDER BY b.organization, body, bodyId, currency NULLS LAST, year NULLS LAST`,
  );
  const unread = db.prepare(`SELECT count(*) AS unread FROM documents WHERE ${isUnread}`).get();
  return spendingYears.parse({
    years: years.all(),
    leftOut: leftOut.all(),
    coverage: meetings.all(),
    currencies: currenciesInUse(db, organization),
    ...unread,
  });
}

/** The currencies in which a sum is counted or can be checked, the most frequent first. */
function currenciesInUse(db: DatabaseSync, organization?: string): (string | null)[] {
  defineAssumedCurrency(db);
  const sql = `${withinScope(db, { organization })}SELECT currency FROM (SELECT currency FROM decision_amounts WHERE counted OR unknown OR confirmed_by IS NULL
      UNION ALL SELECT currency FROM amounts_without_decision WHERE counted
      UNION ALL SELECT coalesce(o.currency, assumed_currency(o.verbatim, z.default_currency)) FROM outside_sums o JOIN items i ON i.id = o.item
        JOIN link_signatures z ON z.meeting = i.meeting JOIN meetings m ON m.id = i.meeting AND ${inOrganization(db, organization, 'm.scope')})
      GROUP BY 1 ORDER BY count(*) DESC, 1`;
  return rowsOf<{ currency: string | null }>(db, sql).map(({ currency }) => currency);
}

const status = z
  .enum(['counted', 'confirmed', 'unchecked', 'unknown', 'left-out'])
  .describe('a counted amount is either `confirmed` by a person or a model, or `unchecked`');
export type AmountStatus = z.infer<typeof status>;

export const amountSelection = z
  .enum(['decisions', 'all'])
  .optional()
  .describe('`all` adds the sums that a person has counted or left out, but that belong to no decision');
type AmountSelection = z.infer<typeof amountSelection>;

export const amountsQuery = z.strictObject({
  body: typedText.optional().describe('id of a body; omit it for the meetings without one'),
  year: typedText.optional().describe('omit it for the meetings without a date'),
  currency: typedText.optional().describe('omit it for the amounts without one'),
  payee: typedText
    .optional()
    .describe(
      `id of a payee, or \`${noPayee}\` for none. With it, no \`body\` means all bodies, and \`from\` and \`until\` replace \`year\``,
    ),
  from: spendingOptions.shape.from,
  until: spendingOptions.shape.until,
  topic: spendingOptions.shape.topic,
  organization: spendingOptions.shape.organization,
  status: status.default('counted'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(100),
  unit: z.enum(['amount', 'decision']).optional().describe('what `limit` counts; default: amount'),
  amounts: amountSelection,
});

const otherDecision = z.object({ decision: z.string(), item: z.string(), date: optionalText, title: z.string() });

export const listedAmount = z.object({
  id: z.string(),
  bodyId: optionalText,
  document: z.string(),
  decision: z.string().describe('for a sum of no decision, the id of its item; `text` is then empty'),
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
  payee: optionalText,
  period: optionalText.describe('`month` or `year` if it is a price for each such period'),
  line: z
    .string()
    .describe(
      'its table row or the words around it, which usually name the payee; empty for a typed sum that is not printed',
    ),
  decisionTotal: z.number().describe('what is counted for its decision, in this currency'),
  kind: optionalText,
  confirmedBy: optionalText.describe('`person` or `model`'),
  reason: leftOutReason.nullable().describe('why it is left out; null if it is counted or unknown'),
  notPassed: z.boolean().describe('true if its decision was adopted, but no last reading is known to have passed it'),
  sameSum: z
    .object({ item: z.string(), date: optionalText })
    .nullable()
    .describe('another item that is counted with the same sum and similar words, so that the money may count twice'),
  coveredBy: otherDecision.nullable().describe('the decision that covers it, if it is left out as a repeat'),
  sameMoney: otherDecision
    .extend({ id: z.string(), document: z.string(), position: z.int(), value: z.number() })
    .nullable()
    .describe('the amount that it is joined to; if both are counted, they may be the same money'),
  page: z.int().nullable(),
  start: z.int().nullable().describe('offset into the canonical text'),
  end: z.int().nullable(),
});
export type ListedAmount = z.infer<typeof listedAmount>;

export const amountPage = z.object({ amounts: z.array(listedAmount).describe('oldest first'), next: optionalText });
export type AmountPage = z.infer<typeof amountPage>;

const sharedColumns = `x.amount, x.item, x.item_number, x.title, x.meeting, x.date, x.language, x.body_id, x.body_name, x.value, x.currency,
  x.verbatim, x.page, x.kind, x.counted, x.reviewed, a.position, a.text_start AS start, a.text_end AS "end", a.rowid AS printed_order`;

/** Every sum of the preferred documents, each with one status. */
const listed = `SELECT x.*, x.amount AS id, x.body_id AS bodyId, x.meeting AS document, x.item_number AS number, x.confirmed_by AS confirmedBy,
    CASE WHEN x.counted THEN 'counted' WHEN x.unknown THEN 'unknown' ELSE 'left-out' END AS status,
    (SELECT round(total(value), 2) FROM amounts WHERE decision = x.decision AND counted AND currency IS x.currency) AS decisionTotal,
    (SELECT organization FROM bodies WHERE id = x.body_id) AS organization_name,
    (SELECT name FROM documents WHERE id = x.meeting) AS file, (SELECT read_by FROM documents WHERE id = x.meeting) AS read_by
  FROM (SELECT ${sharedColumns}, x.decision, x.outcome, x.text, x.operative, x.count_reason, x.unknown, x.confirmed_by, x.uncertain,
        x.payee, x.payee_id, x.period, x.covered_by, x.same_money, x.topic, 0 AS part, ${reasonLeftOut} AS reason
      FROM decision_amounts x JOIN amounts a ON a.id = x.amount
    UNION ALL SELECT ${sharedColumns}, x.item, 'no-decision', '', NULL, NULL, 0, 'person', 0, NULL, NULL, NULL, NULL, NULL, NULL, 1, iif(x.counted, NULL, 'person')
      FROM amounts_without_decision x JOIN item_amounts a ON a.id = x.amount) x`;
const selected = (amounts: AmountSelection): string => (amounts === 'all' ? 'true' : 'x.part = 0');
const hasStatus = "?2 IN (status, CASE WHEN x.counted THEN iif(x.confirmed_by IS NULL, 'unchecked', 'confirmed') END)";
const oldestFirst = 'ORDER BY x.date, x.meeting, x.part, x.printed_order';

type AmountRow = Omit<ListedAmount, 'notPassed' | 'sameSum' | 'coveredBy' | 'sameMoney'> &
  Record<string, string | number | null>;

export function listAmounts(db: DatabaseSync, query: z.infer<typeof amountsQuery>): AmountPage {
  const { body = null, year = null, payee, from = null, until = null, cursor, limit, unit = 'amount' } = query;
  const scope =
    payee === undefined
      ? 'x.body_id IS ?3 AND substr(x.date, 1, 4) IS ?4'
      : `(?3 IS NULL OR x.body_id = ?3) AND x.payee_id IS nullif(?4, '${noPayee}')
        AND (?5 IS NULL OR substr(x.date, 1, 4) >= ?5) AND (?6 IS NULL OR substr(x.date, 1, 4) <= ?6)`;
  const sql = `${withinScope(db, query)}${listed} WHERE ${selected(query.amounts)} AND x.currency IS ?1 AND ${hasStatus} AND ${scope} ${oldestFirst}`;
  const values = payee === undefined ? [year] : [payee, from, until];
  const rows = rowsOf<AmountRow>(
    db,
    sql,
    query.currency ?? null,
    query.status,
    body && currentBodyId(db, body),
    ...values,
  );
  const units = [...Map.groupBy(rows, (row) => row[unit]).values()];
  const end = cursor + limit;
  return { amounts: described(db, units.slice(cursor, end).flat()), next: units.length > end ? String(end) : null };
}

export function amountsWithIds(db: DatabaseSync, ids: readonly string[]): ListedAmount[] {
  return described(
    db,
    rowsOf<AmountRow>(db, `${listed} WHERE x.amount IN (SELECT value FROM json_each(?))`, JSON.stringify(ids)),
  );
}

function described(db: DatabaseSync, rows: readonly AmountRow[]): ListedAmount[] {
  const sameSumOf = sameSumFinder(db, rows);
  const columns = 'x.id AS decision, x.item, m.date, i.title';
  const joins = 'JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting';
  const decision = db.prepare(`SELECT ${columns} FROM decisions x ${joins} WHERE x.id = ?`);
  const amount = db.prepare(`SELECT ${columns}, a.id, m.id AS document, a.position, a.value
    FROM amounts a JOIN decisions x ON x.id = a.decision ${joins} WHERE a.id = ?`);
  return withLines(db, rows).map((row) =>
    listedAmount.parse({
      ...row,
      notPassed: row.count_reason === 'not adopted' && adopted.some((outcome) => outcome === row.outcome),
      sameSum: sameSumOf(row),
      coveredBy: decision.get(row.covered_by ?? null) ?? null,
      sameMoney: amount.get(row.same_money ?? null) ?? null,
    }),
  );
}

/** A sum that is counted more often than this is a recurring bill. */
const maxRepeats = 3;

/** Finds the repeats that are too uncertain to leave out. */
function sameSumFinder(db: DatabaseSync, rows: readonly AmountRow[]): (row: AmountRow) => AmountRow | null {
  const sql = `${listed} WHERE x.counted AND x.value IN (SELECT value FROM json_each(?)) ${oldestFirst}`;
  const all = rowsOf<AmountRow>(db, sql, JSON.stringify(rows.map(({ value }) => value)));
  // One of the meetings may not show which currency its "$" is.
  const sumOf = (row: AmountRow): string => `${row.organization_name} ${row.value}`;
  const bySum = Map.groupBy(all, sumOf);
  return (row) => {
    const isNear = ({ date }: AmountRow): boolean =>
      date !== null && Math.abs(Number(dayOrNull(date)) - Number(dayOrNull(row.date))) <= rules.proposalDays;
    const near = bySum.get(sumOf(row))?.filter(isNear) ?? [];
    const others = near.length > maxRepeats ? [] : near.filter(({ item }) => item !== row.item);
    const isAlike = ({ line }: AmountRow): boolean =>
      sharedTerms(line, row.line, String(row.language)) >= rules.sameSubject;
    return withLines(db, others).find(isAlike) ?? null;
  };
}

/** A condition on the sums `x`. It takes the `scopeValues`. */
export const inScope = `(?1 IS NULL OR x.body_id = ?1)
  AND (?2 IS NULL OR substr(x.date, 1, 4) >= ?2) AND (?3 IS NULL OR substr(x.date, 1, 4) <= ?3)`;

export const scopeValues = (db: DatabaseSync, { body, from, until }: SpendingScope): (string | null)[] => [
  body ? currentBodyId(db, body) : null,
  from || null,
  until || null,
];

/** By currency, largest first. */
export function listLeftOut(db: DatabaseSync, scope: SpendingScope): LeftOutSum[] {
  const sql = `${withinScope(db, scope)}${listed} WHERE x.reason NOT NULL AND ${inScope}
    ORDER BY x.currency NULLS LAST, abs(x.value) DESC, x.date, x.amount`;
  const rows = withLines(db, rowsOf<AmountRow>(db, sql, ...scopeValues(db, scope)));
  const fieldOf = organizationField(db);
  return rows.map((row) => leftOutSum.parse({ ...row, body: row.body_name, ...fieldOf(row.document) }));
}

const csvColumns =
  'date organization_name body_name number title status value currency line outcome text operative reviewed read_by file page id confirmed_by uncertain payee period covered_by same_money topic reason';

/** The amounts of all lists, after a row of column names. */
export function amountTable(
  db: DatabaseSync,
  amounts: AmountSelection,
  scope: SpendingScope = {},
): (string | number | null)[][] {
  const columns = csvColumns.split(' ');
  const sql = `${withinScope(db, scope)}${listed} WHERE ${selected(amounts)} AND ${inScope} ${oldestFirst}`;
  const rows = withLines(db, rowsOf<AmountRow>(db, sql, ...scopeValues(db, scope)));
  return [columns, ...rows.map((row) => columns.map((column) => row[column] ?? null))];
}

/** Characters of a paragraph that are shown on either side of an amount. */
const lineReach = 140;

function withLines(db: DatabaseSync, rows: readonly AmountRow[]): AmountRow[] {
  const lineOf = lineReader(db, lineReach);
  return rows.map((row) => {
    if (row.verbatim === '') return { ...row, line: '' };
    const line = lineOf(row.id) || aroundAmount([row.text, row.operative, row.title].join('\n'), row.verbatim);
    return { ...row, line: line.replaceAll('\t', ' · ') };
  });
}
