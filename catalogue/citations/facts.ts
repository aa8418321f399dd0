// Reads facts from the catalogue, each with its quotation, page and review status.

import type { DatabaseSync, SQLInputValue, SQLOutputValue } from 'node:sqlite';
import { summaryReader } from '../search/decision-summaries.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { givenOrganization } from '../tables/views.ts';

type Row = Record<string, SQLOutputValue>;

/** Empty columns are left out, to save the assistant's tokens. */
export function select(db: DatabaseSync, sql: string, ...values: SQLInputValue[]): Row[] {
  return db
    .prepare(sql)
    .all(...values)
    .map((row) => Object.fromEntries(Object.entries(row).filter(([, value]) => value !== null && value !== '[]')));
}

/** The titles and sections of the document `?2`, with their offsets in its text. */
const texts = `SELECT NULL AS heading, title AS text, text_start AS start, text_end AS stop FROM items WHERE meeting = ?2
  UNION ALL SELECT heading, text, text_start, places ->> '$[#-1].end' FROM sections
    WHERE item IN (SELECT id FROM items WHERE meeting = ?2)`;

/** A vote has no text of its own. It is cut from those texts, which are masked. One whose offsets do not fit stays whole. */
const voteQuote = `coalesce((SELECT group_concat(concat_ws(': ', iif(v.start < t.start, t.heading, NULL),
    iif(length(t.text) = t.stop - t.start, substr(substr(t.text, 1, v.stop - t.start), max(v.start - t.start, 0) + 1), t.text)
  ), char(10) ORDER BY t.start)
  FROM (SELECT min(value ->> 'start') AS start, max(value ->> 'end') AS stop FROM json_each(x.places)) v, (${texts}) t
  WHERE EXISTS (SELECT 1 FROM json_each(x.places) WHERE value ->> 'start' < t.stop AND value ->> 'end' > t.start)
), (SELECT heading FROM sections WHERE item = x.item AND text = '' AND instr(heading, x.result_verbatim)),
x.result_verbatim, x.motion)`;

const columns = {
  items: 'x.id AS item, number, title, case_id AS "case", nullif(closed, 0) AS closed, recusals, page_start AS page',
  decisions: `kind, outcome, nullif(uncertain, 0) AS uncertain, text AS quote, page, operative, operative_places ->> '$[0].page' AS operative_page`,
  votes: `motion, mover, seconder, yes, no, abstain, majority, result, nullif(uncertain, 0) AS uncertain, reconciliation_notes, ${voteQuote} AS quote, page`,
  ballots: 'name AS quote, party, "option", page',
  amounts: 'value, currency, kind, counted, count_reason, covered_by, payee, period, verbatim AS quote, page',
  dissent: 'name, party, text AS quote, page',
  elections: 'name AS quote, office, page',
  sections: 'role, heading, text AS quote, page',
  attachments: 'number, name AS quote, url, page',
  history: 'body, date, earlier_item, text AS quote, page',
  referrals: 'body, date, next_item, text AS quote, page',
  actions: 'responsible, deadline, text AS quote, page',
  attendance: 'name, person, party, role, title, status, verbatim AS quote, page',
  attendance_changes: 'change, item, verbatim AS quote, page',
  passages: 'text AS quote, page_start AS page, page_end',
} as const;
export type FactTable = keyof typeof columns;

/** The tables whose rows are scored, corrected and disputed. A detail has the status of its vote or decision. */
const scored: ReadonlySet<FactTable> = new Set(['items', 'decisions', 'votes', 'attachments', 'attendance']);
const owners: Partial<Record<FactTable, string>> = {
  ballots: 'vote',
  amounts: 'decision',
  dissent: 'decision',
  elections: 'decision',
};

export const documentOf = (id: string): string => id.replace(/\..{0,100}/, '');

/** The rows `x` of one document that meet a condition on the id `?1`, in printed order. */
export function facts(db: DatabaseSync, table: FactTable, condition: string, id: string): Row[] {
  const owner = owners[table];
  const own = scored.has(table) ? 'x.confidence' : 'NULL';
  // A person can confirm an amount by itself.
  const confirmers = [
    ...(scored.has(table) || table === 'amounts' ? ['x.confirmed_by'] : []),
    ...(owner ? [`(SELECT confirmed_by FROM ${owner}s WHERE id = x.${owner})`] : []),
  ];
  const review = `SELECT CASE
    WHEN EXISTS (SELECT 1 FROM disputes WHERE document = ?2 AND fact = x.${owner ?? 'id'} AND NOT decided) THEN 'disputed'
    WHEN review = 'reviewed' OR 'person' IN (${confirmers.join()}) THEN review ELSE 'unreviewed' END FROM documents WHERE id = ?2`;
  const sql = `SELECT ${columns[table]}, (${review}) AS review, ${own} AS confidence FROM ${table} x WHERE ${condition}`;
  return select(db, `${sql} ORDER BY position`, id, documentOf(id));
}

/** What a citation needs of the meeting that a row belongs to. */
export function sourceOf(db: DatabaseSync, id: string, moreColumns: readonly string[] = []): Row | undefined {
  const names = `${givenOrganization} AS organization, ${shownBodyName('m')} AS body`;
  const sql = `SELECT ${[names, 'date, name AS file, superseded_by', 'nullif(withheld_items, 0) AS withheld_items', ...moreColumns].join()},
    (SELECT group_concat(role) FROM disputes WHERE document = m.id AND role IN ('date', 'body') AND NOT decided) AS disputed
    FROM meetings m JOIN documents d USING (id) WHERE id = ?`;
  return select(db, sql, documentOf(id))[0];
}

/** An item with what was decided, who was against, and the money. */
export function itemSummary(db: DatabaseSync, item: string): object {
  const decisions = summaryReader(db)(item).decisions.map(({ id, vote }) => ({
    ...facts(db, 'decisions', 'id = ?1', id)[0],
    vote,
    dissent: facts(db, 'dissent', 'decision = ?1', id),
    amounts: facts(db, 'amounts', 'decision = ?1', id),
  }));
  // One vote may decide several items.
  const isOwn = `item = ?1 OR id IN (SELECT value FROM decisions r, json_each(r.votes) WHERE r.item = ?1)
    OR item IN (SELECT id FROM items WHERE meeting = ?2) AND instr(applies_to, json_quote(?1))`;
  const votes = facts(db, 'votes', isOwn, item);
  return { type: 'items', ...facts(db, 'items', 'id = ?1', item)[0], ...sourceOf(db, item), decisions, votes };
}
