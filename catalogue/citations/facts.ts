// Reads facts from the catalogue, each with its quotation, its page, and who has read it.

import type { DatabaseSync, SQLInputValue, SQLOutputValue } from 'node:sqlite';
import { summaryReader } from '../search/decision-summaries.ts';
import { excerpt } from '../search/texts.ts';
import { shownBodyName } from '../tables/meeting-bodies.ts';
import { givenOrganization } from '../tables/views.ts';
import { documentOf } from './ids.ts';

export type Row = Record<string, SQLOutputValue>;

/** Empty columns are left out. */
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
  items: 'x.id AS item, number, title, nullif(closed, 0) AS closed, recusals, page_start AS page',
  decisions: `nullif(kind, 'business') AS kind, outcome, nullif(uncertain, 0) AS uncertain, text AS quote, page,
    iif(instr(text, operative), NULL, operative) AS operative, nullif(operative_places ->> '$[0].page', page) AS operative_page`,
  votes: `id, mover, seconder, yes, no, nullif(abstain, 0) AS abstain, majority, result, nullif(uncertain, 0) AS uncertain,
    nullif(reconciliation = 'mismatch', 0) AS doubtful, ${voteQuote} AS quote, page`,
  amounts: `value, currency, nullif(counted, 0) AS counted, iif(counted, NULL, kind) AS kind, payee, period,
    nullif(verbatim, '') AS quote, page`,
  dissent: 'name, party, text AS quote, page',
  elections: 'name, office, page',
  attachments: 'number, name, url, page',
  history: 'body, date, earlier_item, page',
  referrals: 'body, date, next_item, page',
  actions: 'responsible, deadline, page',
  attendance: 'name, party, role, status, page',
  attendance_changes: 'change, item, verbatim AS quote, page',
} as const;
export type FactTable = keyof typeof columns;

/** The tables whose rows are confirmed and disputed. A detail has the status of its decision. */
const confirmable: ReadonlySet<FactTable> = new Set([
  'items',
  'decisions',
  'votes',
  'attachments',
  'attendance',
  'amounts',
]);
const ofDecisions: ReadonlySet<FactTable> = new Set(['amounts', 'dissent', 'elections']);

/** The rows `x` of one document that meet a condition on the id `?1`, in printed order. */
export function facts(db: DatabaseSync, table: FactTable, condition: string, id: string): Row[] {
  const own = confirmable.has(table) ? 'x.confirmed_by' : 'NULL';
  const inherited = ofDecisions.has(table) ? '(SELECT confirmed_by FROM decisions WHERE id = x.decision)' : 'NULL';
  const disputed = ofDecisions.has(table) ? 'x.decision' : 'x.id';
  const review = `SELECT CASE
    WHEN EXISTS (SELECT 1 FROM disputes WHERE document = ?2 AND fact = ${disputed} AND NOT decided) THEN 'disputed'
    WHEN review = 'reviewed' OR 'person' IN (${own}, ${inherited}) THEN review
    WHEN coalesce(${own}, ${table === 'amounts' ? 'NULL' : inherited}) = 'model' THEN 'model' ELSE 'offline' END
    FROM documents WHERE id = ?2`;
  const sql = `SELECT ${columns[table]}, (${review}) AS review FROM ${table} x WHERE ${condition}`;
  return select(db, `${sql} ORDER BY position`, id, documentOf(id));
}

/** What a citation needs of the meeting that a row belongs to. The only organization of an archive goes without saying. */
export function sourceOf(db: DatabaseSync, id: string, moreColumns: readonly string[] = []): Row | undefined {
  const organization = `iif((SELECT count(DISTINCT scope) FROM bodies) > 1, ${givenOrganization}, NULL) AS organization`;
  const shown = [organization, `${shownBodyName('m')} AS body`, 'date, name AS file, superseded_by', ...moreColumns];
  const sql = `SELECT ${shown.join()},
    (SELECT group_concat(role) FROM disputes WHERE document = m.id AND role IN ('date', 'body') AND NOT decided) AS disputed
    FROM meetings m JOIN documents d USING (id) WHERE id = ?`;
  return select(db, sql, documentOf(id))[0];
}

/** Leaves out the page and the review status if they are those of the fact that it belongs to. */
export const within = (parent: Row, { page, review, ...row }: Row): Row => ({
  ...row,
  ...(page !== undefined && page !== parent.page && { page }),
  ...(review !== undefined && review !== parent.review && { review }),
});

/** Characters that tell which part of a text is meant. */
const pointerLength = 50;

const spaced = (text: unknown): string => String(text ?? '').replaceAll(/\s+/g, ' ');

/** An item with what was decided, who was against, and the money. Nothing of `shownText` is quoted again. */
export function itemSummary(db: DatabaseSync, id: string, shownText = ''): object {
  const [item = {}] = facts(db, 'items', 'id = ?1', id);
  let said = spaced(`${item.title} ${shownText}`);
  const isNew = (text: unknown): boolean => {
    if (said.includes(spaced(text))) return false;
    said += ` ${spaced(text)}`;
    return true;
  };
  const once = (row: Row): Row => ({ ...row, quote: isNew(row.quote) ? (row.quote ?? null) : null });
  // One vote may decide several items.
  const isOwn = `item = ?1 OR id IN (SELECT value FROM decisions r, json_each(r.votes) WHERE r.item = ?1)
    OR item IN (SELECT id FROM items WHERE meeting = ?2) AND instr(applies_to, json_quote(?1))`;
  const votes = new Map(facts(db, 'votes', isOwn, id).map(({ id: key, ...vote }) => [key, vote]));
  const summaries = summaryReader(db)(id).decisions;
  const decisions = summaries.map(({ id: key, vote: tally }) => {
    const [{ operative, ...decision } = {}] = facts(db, 'decisions', 'id = ?1', key);
    const isQuoted = isNew(decision.quote);
    const texts = {
      quote: isQuoted ? decision.quote : null,
      starts: !isQuoted && summaries.length > 1 ? excerpt(spaced(operative ?? decision.quote), pointerLength) : null,
      operative: isNew(operative) ? operative : null,
    };
    const linked = select(db, 'SELECT value FROM decisions, json_each(votes) WHERE decisions.id = ?', key);
    const deciding = linked
      .map(({ value }) => value)
      .find((each) =>
        ['yes', 'no', 'result'].every((name) => (votes.get(each)?.[name] ?? null) === Reflect.get(tally ?? {}, name)),
      );
    const vote = votes.get(deciding);
    votes.delete(deciding);
    const against = tally?.against ?? [];
    // The names of a roll call in which all agree are long, and say little.
    const isPlain = against.length === 0 && !vote?.no && spaced(vote?.quote).length > pointerLength;
    const details = (table: FactTable): Row[] =>
      facts(db, table, 'decision = ?1', key).map((row) => within(decision, once(row)));
    return {
      ...within(item, decision),
      ...texts,
      vote: vote && { ...within(decision, isPlain ? { ...vote, quote: null } : once(vote)), against },
      ...{ dissent: details('dissent'), amounts: details('amounts'), elections: details('elections') },
    };
  });
  return { ...item, decisions, votes: Array.from(votes.values(), (vote) => within(item, once(vote))) };
}
