// Marks the amounts of a scope that count as adopted expenditure.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { adopted, ineffective, sqlList } from '../outcomes.ts';
import { lineReader, openingReader } from './amount-lines.ts';
import { type Grant, type LeftOut, type MoneyItem, repeatedGrants } from './amounts.ts';
import { writeCurrencies } from './currencies.ts';
import { isInMeeting } from './people/group.ts';
import { replacedPurchases } from './replaced-purchases.ts';
import { sameMoneyAmong } from './same-money/joins.ts';
import { statementReader } from './same-money/statements.ts';
import { dayOrNull, numberOrNull, textOrNull } from './values.ts';

type Row = Record<string, SQLOutputValue>;

/** Call it after the cases are written. A null scope stands for all meetings without one. */
export function writeCounted(db: DatabaseSync, scope: string | null): void {
  writeCurrencies(db, scope);
  if (db.prepare('SELECT 1 FROM amounts LIMIT 1').get() === undefined) return;
  const rows = db
    .prepare(
      `SELECT a.*, x.item, x.text, x.operative, x.votes, nullif(a.text_start, x.text_start) AS own_start,
          a.kind = 'expenditure' AND x.outcome IN ${sqlList(adopted)} AS is_grant,
          m.preferred AND x.outcome IN ${sqlList(adopted)} AND (a.kind = 'expenditure' OR a.unknown) AS is_price, CASE
          WHEN NOT m.preferred THEN 'another version of the minutes is counted'
          WHEN x.outcome NOT IN ${sqlList(adopted)} AND NOT (a.spent AND x.outcome IN ('unknown', 'elected')) THEN 'not adopted'
          WHEN a.kind IS NULL THEN 'its kind is unknown: extract the document again'
          WHEN a.kind <> 'expenditure' THEN 'not expenditure' END AS excluded
        FROM meetings m CROSS JOIN amounts a ON ${isInMeeting('a')} CROSS JOIN decisions x ON x.id = a.decision
        CROSS JOIN items i ON i.id = x.item WHERE m.scope IS ? ORDER BY m.date, m.id, i.position, x.position, a.position`,
    )
    .all(scope);
  const candidates = rows.filter(({ excluded }) => excluded === null);
  const items = candidates.length === 0 ? new Map() : itemsIn(db, scope, rows);
  const grants = candidates.flatMap((row) => grantOf(row, items));
  const repeated = repeatedGrants(grants, [...items.values()]);
  const read = statementReader(lineReader(db), openingReader(db));
  const single = grants.filter(({ id }) => !repeated.has(id));
  const pairs = new Map<string, Grant>();
  for (const own of Map.groupBy(single, ({ currency }) => currency).values()) {
    const { covered, doubtful } = sameMoneyAmong(own, read);
    for (const [grant, other] of doubtful) if (!covered.has(other) && !grant.isSpent) pairs.set(grant.id, other);
    for (const [grant, by] of covered) {
      const isLater = Number(by.item.day) > Number(grant.item.day);
      const reason = isLater
        ? 'a later meeting grants the same sum in this case'
        : 'another decision of the item states it';
      repeated.set(grant.id, { reason, by });
      pairs.set(grant.id, by);
    }
  }
  const prices = rows
    .filter((row) => row.is_price && !repeated.has(String(row.id)))
    .flatMap((row) => grantOf(row, items));
  for (const { id } of replacedPurchases(prices, openingReader(db))) repeated.set(id, { reason: 'undecided' });
  const update = db.prepare(`UPDATE amounts SET (counted, ${written}) = (?, ?, ?, ?, ?) WHERE id = ?`);
  for (const row of rows) {
    const id = String(row.id);
    const found = textOrNull(row.excluded) ?? repeated.get(id)?.reason;
    const isUndecided = found === 'undecided' && row.confirmed_by !== 'person';
    const exclusion = isUndecided ? 'not adopted' : found === 'undecided' ? undefined : found;
    const cover = coverOf(id, repeated);
    const values = [
      exclusion ?? 'adopted expenditure',
      Number(row.is_grant ? isUndecided : row.unknown),
      cover?.decision ?? null,
      pairs.has(id) ? ((cover ?? pairs.get(id))?.id ?? null) : null,
    ];
    if (written.some((column, at) => row[column] !== values[at]))
      update.run(Number(exclusion === undefined), ...values, id);
  }
}

const written = ['count_reason', 'unknown', 'covered_by', 'same_money'];

/** The grant that takes the place of another may be left out in its turn. */
function coverOf(id: string, repeated: ReadonlyMap<string, LeftOut>): Grant | undefined {
  const chain = new Set<Grant>();
  for (let next = repeated.get(id)?.by; next && !chain.has(next); next = repeated.get(next.id)?.by) chain.add(next);
  return [...chain].at(-1);
}

function grantOf(row: Row, items: ReadonlyMap<string, MoneyItem>): Grant[] {
  const item = items.get(String(row.item));
  const isOperative = row.operative !== null && !String(row.text).includes(String(row.verbatim));
  const wording = String(isOperative ? row.operative : row.text);
  const sum = `${row.value} ${row.currency}`;
  const offset = numberOrNull(row.own_start);
  const isApart = offset !== null && !wording.includes(String(row.verbatim));
  const isInTitle = item?.title.includes(String(row.verbatim)) ?? false;
  const details = { sum, wording, isOperative, isApart, isInTitle, isVoted: row.votes !== '[]', offset };
  const money = {
    value: Number(row.value),
    verbatim: String(row.verbatim),
    currency: textOrNull(row.currency),
    period: textOrNull(row.period),
  };
  const paid = { payee: textOrNull(row.payee), payeeId: textOrNull(row.payee_id), isSpent: row.spent === 1 };
  return item ? [{ id: String(row.id), item, decision: String(row.decision), ...details, ...money, ...paid }] : [];
}

/** Only those that have one of the amounts, may refuse one, or take up another item's matter. */
function itemsIn(db: DatabaseSync, scope: string | null, amounts: readonly Row[]): Map<string, MoneyItem> {
  const rows = db.prepare(
    `SELECT i.id, i.parent, i.title, i.case_id, i.case_number, m.meeting_key, m.date, m.body_id, d.language,
        i.reading, i.next_item, NOT max(x.outcome IN ${sqlList(adopted)}) AS ineffective,
        max(x.position) = max(x.position) FILTER (WHERE x.outcome IN ${sqlList(adopted)}) AS passed
      FROM items i CROSS JOIN meetings m ON m.id = i.meeting CROSS JOIN documents d ON d.id = m.id
      LEFT JOIN decisions x ON x.item = i.id AND +x.outcome IN ${sqlList([...adopted, ...ineffective])}
      WHERE i.id IN (SELECT value FROM json_each(?2) UNION SELECT next_item FROM items WHERE next_item NOT NULL
          UNION SELECT item FROM decisions WHERE outcome IN ${sqlList(ineffective)})
        AND m.scope IS ?1 AND m.preferred AND (x.id NOT NULL OR i.case_id NOT NULL) GROUP BY i.id`,
  );
  return new Map(
    rows.all(scope, JSON.stringify(amounts.map(({ item }) => item))).map((row) => [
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
        hasPassed: row.passed === 1,
        reading: Number(row.reading),
        next: textOrNull(row.next_item),
      },
    ]),
  );
}
