// Marks the amounts of a scope that count as adopted expenditure.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { adopted, ineffective, sqlList } from '../outcomes.ts';
import { lineReader } from './amount-lines.ts';
import { type Grant, type MoneyItem, repeatedGrants } from './amounts.ts';
import { chequesAmong } from './cheques.ts';
import { dayOrNull, numberOrNull, textOrNull } from './values.ts';

type Row = Record<string, SQLOutputValue>;

/** Call it after the cases are written. A null scope stands for all meetings without one. */
export function writeCounted(db: DatabaseSync, scope: string | null): void {
  if (db.prepare('SELECT 1 FROM amounts LIMIT 1').get() === undefined) return;
  const rows = db
    .prepare(
      `SELECT a.*, x.item, x.text, x.operative, x.votes, nullif(a.text_start, x.text_start) AS own_start, CASE
          WHEN NOT m.preferred THEN 'another version of the minutes is counted'
          WHEN x.outcome NOT IN ${sqlList(adopted)} THEN 'not adopted'
          WHEN a.kind IS NULL THEN 'its kind is unknown: extract the document again'
          WHEN a.kind <> 'expenditure' THEN 'not expenditure' END AS excluded
        FROM meetings m CROSS JOIN items i ON i.meeting = m.id CROSS JOIN decisions x ON x.item = i.id
        CROSS JOIN amounts a ON a.decision = x.id WHERE m.scope IS ? ORDER BY m.date, m.id, i.position, x.position, a.position`,
    )
    .all(scope);
  const candidates = rows.filter(({ excluded }) => excluded === null);
  const items = candidates.length === 0 ? new Map() : itemsIn(db, scope);
  const grants = candidates.flatMap((row) => grantOf(row, items));
  const repeated = repeatedGrants(grants, [...items.values()]);
  const lineOf = lineReader(db);
  const single = grants.filter(({ id }) => !repeated.has(id));
  for (const equal of Map.groupBy(single, ({ sum, item }) => `${sum} ${item.meeting}`).values())
    for (const { id } of chequesAmong(equal, (grant) => lineOf(grant.id)))
      repeated.set(id, 'another decision of the item states it');
  const update = db.prepare('UPDATE amounts SET counted = ?, count_reason = ? WHERE id = ?');
  for (const { id, excluded, count_reason } of rows) {
    const exclusion = textOrNull(excluded) ?? repeated.get(String(id));
    const reason = exclusion ?? 'adopted expenditure';
    if (count_reason !== reason) update.run(Number(exclusion === undefined), reason, String(id));
  }
}

function grantOf(row: Row, items: ReadonlyMap<string, MoneyItem>): Grant[] {
  const item = items.get(String(row.item));
  const isOperative = row.operative !== null && !String(row.text).includes(String(row.verbatim));
  const wording = String(isOperative ? row.operative : row.text);
  const sum = `${row.value} ${row.currency}`;
  const offset = numberOrNull(row.own_start);
  const isApart = offset !== null && !wording.includes(String(row.verbatim));
  const details = { sum, wording, isOperative, isApart, isVoted: row.votes !== '[]', offset };
  return item ? [{ id: String(row.id), item, decision: String(row.decision), ...details }] : [];
}

function itemsIn(db: DatabaseSync, scope: string | null): Map<string, MoneyItem> {
  const rows = db.prepare(
    `SELECT i.id, i.parent, i.title, i.case_id, i.case_number, m.meeting_key, m.date, m.body_id, d.language,
        NOT max(x.outcome IN ${sqlList(adopted)}) AS ineffective
      FROM meetings m CROSS JOIN documents d ON d.id = m.id CROSS JOIN items i ON i.meeting = m.id
      CROSS JOIN decisions x ON x.item = i.id
      WHERE m.scope IS ? AND m.preferred AND +x.outcome IN ${sqlList([...adopted, ...ineffective])} GROUP BY i.id`,
  );
  return new Map(
    rows.all(scope).map((row) => [
      String(row.id),
      {
        id: String(row.id),
        parent: textOrNull(row.parent),
        title: String(row.title),
        language: String(row.language),
        scope,
        meeting: String(row.meeting_key),
        day: dayOrNull(row.date),
        bodyId: textOrNull(row.body_id),
        caseId: textOrNull(row.case_id),
        hasCaseNumber: row.case_number !== null,
        isIneffective: row.ineffective === 1,
      },
    ]),
  );
}
