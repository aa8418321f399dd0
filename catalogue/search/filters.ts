// Converts search filters to SQL conditions with bound values.

import type { DatabaseSync, SQLInputValue } from 'node:sqlite';
import { currentBodyId } from '../current-ids.ts';
import { hasText, hasWords, parseFilter, type TypedFilter, unknownName } from '../filter.ts';
import { jointReason } from '../links/bodies/joint.ts';
import { scopeOf, scopesNamed } from '../organizations.ts';
import { outcomesFoundBy } from '../outcomes.ts';
import { meetingsOfBodies } from '../tables/meeting-bodies.ts';
import { entriesOfMeetings } from './definitions.ts';
import { searchLimits } from './limits.ts';

export interface Filters extends TypedFilter {
  readonly outcome?: string | undefined;
  /** Of a decision, which must also have the `outcome`. */
  readonly kind?: string | undefined;
  /** Include drafts and copies that another document supersedes. */
  readonly allVersions?: boolean | undefined;
  /** Exclude closed items, unless they are already public. This masks nothing, so use the public catalogue. */
  readonly publicOnly?: boolean | undefined;
  /** One of the item's keywords. */
  readonly keyword?: string | undefined;
  /** Only items with recorded dissent or a divided vote. */
  readonly dissent?: boolean | undefined;
}

/** Whether the item `s.item` has dissent. A motion that everybody rejects has none. */
export const hasDissent = `(EXISTS (SELECT 1 FROM decisions x WHERE x.item = s.item AND x.dissent <> '[]')
  OR EXISTS (SELECT 1 FROM votes v WHERE v.item = s.item AND v.no > 0 AND (v.yes > 0 OR v.result = 'pass')))`;

export interface Condition {
  /** Over `f`, the rows of the index, and `s`, those of search_items. */
  readonly sql: string;
  readonly values: readonly SQLInputValue[];
}

/** Conditions to combine with AND. Throws `bad_args` for an invalid date or an unknown body. */
export function conditionsOf(db: DatabaseSync, filters: Filters): Condition[] {
  const conditions: Condition[] = [];
  const add = (sql: string, ...values: SQLInputValue[]): void => void conditions.push({ sql, values });
  const { body, organization, from, to, language } = parseFilter(filters);
  if (body !== null) conditions.push(meetingCondition(db, 'body_id', bodiesNamed(db, body)));
  if (organization !== undefined) conditions.push(meetingCondition(db, 'scope', scopesNamed(db, organization)));
  if (from !== null) add('s.date >= ?', from);
  if (to !== null) add('s.date <= ?', to);
  if (language !== null) add('s.language = ?', language);
  if (
    filters.allVersions !== true &&
    db.prepare('SELECT 1 FROM meetings WHERE superseded_by IS NOT NULL LIMIT 1').get()
  )
    add('s.preferred');
  if (filters.publicOnly === true)
    add("(s.closed = 0 OR (SELECT entry ->> 'isAlreadyPublic' FROM document_inputs WHERE document = s.meeting))");
  const outcomes = filters.outcome === undefined ? [] : outcomesFoundBy(filters.outcome);
  const anyOutcome = (test: string): string => `(${outcomes.map(() => test).join(' OR ') || 'true'})`;
  if (outcomes.length > 0) add(anyOutcome("instr(s.outcomes, ' ' || ? || ' ') > 0"), ...outcomes);
  const hasKind = `EXISTS (SELECT 1 FROM decisions x WHERE x.item = s.item AND x.kind = ? AND ${anyOutcome('+x.outcome = ?')})`;
  if (filters.kind !== undefined) add(hasKind, filters.kind, ...outcomes);
  if (filters.dissent === true) add(hasDissent);
  if (filters.keyword !== undefined)
    add('(SELECT instr(keywords, json_quote(?)) FROM items WHERE id = s.item) > 0', filters.keyword.toLowerCase());
  return conditions;
}

/**
 * Restricts to some meetings. If they are few, their item keys are collected first, which saves a row lookup
 * for every other match.
 */
function meetingCondition(db: DatabaseSync, column: 'body_id' | 'scope', names: readonly string[]): Condition {
  const values = [JSON.stringify(names)];
  const given = 'SELECT value FROM json_each(?)';
  const isNamed = column === 'scope' ? `${scopeOf(db)} IN (${given})` : `m.id IN ${meetingsOfBodies(given)}`;
  const meetings = `FROM meetings m WHERE ${isNamed}`;
  const share = db
    .prepare(`SELECT (SELECT count(*) ${meetings}) * 1.0 / count(*) AS share FROM meetings`)
    .get(...values);
  if (Number(share?.share) > searchLimits.gatheredShare)
    return { sql: `s.meeting IN (SELECT m.id ${meetings})`, values };
  const items = `SELECT key FROM search_items WHERE item IN (${entriesOfMeetings(isNamed)})`;
  return { sql: `+f.rowid IN (${items})`, values: [...values, ...values] };
}

/** Ids of the bodies with this id, else with all these words in a spelling, else with this text in one. */
export function bodiesNamed(db: DatabaseSync, name: string): string[] {
  const rows = db
    .prepare(
      `SELECT DISTINCT b.id, n.value AS name, l.value AS language FROM bodies b JOIN json_each(b.names) n
        JOIN json_each((SELECT json_group_array(language) FROM (SELECT d.language FROM meetings m
          JOIN documents d ON d.id = m.id WHERE m.body_id = b.id LIMIT ${searchLimits.meetingsPerBody}))) l
        ORDER BY b.id, n.value, l.value`,
    )
    .all();
  const current = currentBodyId(db, name);
  if (rows.some(({ id }) => id === current)) return [current];
  const byWords = rows.filter((row) => hasWords(String(row.name), name, String(row.language)));
  const fitting = byWords.length > 0 ? byWords : rows.filter((row) => hasText(String(row.name), name));
  const joint = db.prepare('SELECT DISTINCT body_id AS id, body AS name FROM meetings WHERE body_reason = ?');
  // The heading of a joint meeting was once the name of a body.
  const headed = fitting.length > 0 ? fitting : joint.all(jointReason).filter((row) => hasText(String(row.name), name));
  const found = [...new Set(headed.map(({ id }) => String(id)))];
  if (found.length === 0)
    throw unknownName(
      'body',
      name,
      rows.map((row) => String(row.name)),
    );
  return found;
}
