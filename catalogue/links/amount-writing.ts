// Marks the amounts of a scope that count as adopted expenditure.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { adopted, ineffective, sqlList } from '../outcomes.ts';
import {
  type Exclusion,
  type Grant,
  type LeftOut,
  type MoneyItem,
  type MoneyItems,
  overruledGrants,
} from './amounts.ts';
import type { Tie } from './business/ties.ts';
import { isInMeeting } from './people/group.ts';
import { addRepeats, type Match, type Repeats } from './repeats.ts';
import { dayOrNull, numberOrNull, textOrNull } from './values.ts';

type Row = Record<string, SQLOutputValue>;

const ofScope = `meetings m CROSS JOIN amounts a ON m.scope IS ?1 AND ${isInMeeting('a')}
  CROSS JOIN decisions x ON x.id = a.decision CROSS JOIN items i ON i.id = x.item`;
const ofItems = `json_each(?2) j CROSS JOIN decisions x ON x.item = j.value CROSS JOIN amounts a ON a.decision = x.id
  CROSS JOIN items i ON i.id = x.item CROSS JOIN meetings m ON m.id = i.meeting AND +m.scope IS ?1`;

/** Some items of a scope. No tie may lead out of them. */
interface Part {
  /** Those whose sums are to be compared. */
  readonly open: ReadonlySet<string>;
  /** At least those that they are compared with. */
  readonly others: Iterable<string>;
  /** Those from the others. */
  readonly ties: readonly Tie[];
}

interface Counted {
  /** Those from the open items. */
  readonly ties: readonly Tie[];
  /** Writes the columns of `amounts`. */
  write(): void;
}

/** Call it after the cases are written. A null scope stands for all meetings without one. */
export function countSums(db: DatabaseSync, scope: string | null, only?: Part): Counted {
  const rows = db
    .prepare(
      `SELECT a.id, a.decision, a.payee_id, a.currency, a.spent, a.confirmed_by, ${written.map((each) => `a.${each}`)}, x.item,
          nullif(a.text_start, x.text_start) AS own_start,
          a.kind = 'expenditure' AND x.outcome IN ${sqlList(adopted)} AS is_grant,
          m.preferred AND x.outcome IN ${sqlList(adopted)} AND (a.kind = 'expenditure' OR a.unknown) AS is_price, CASE
          WHEN NOT m.preferred THEN 'another version of the minutes is counted'
          WHEN x.outcome NOT IN ${sqlList(adopted)} AND NOT (a.spent AND x.outcome IN ('unknown', 'elected')) THEN 'not adopted'
          WHEN a.kind IS NULL THEN 'its kind is unknown: extract the document again'
          WHEN a.kind <> 'expenditure' THEN 'not expenditure' END AS excluded
        FROM ${only ? ofItems : ofScope} ORDER BY m.date, m.meeting_key, m.id, i.position, x.position, a.position`,
    )
    .all(scope, ...(only ? [JSON.stringify([...only.open, ...only.others])] : []));
  const prices = rows.filter(({ excluded, is_price }) => excluded === null || is_price);
  const items = itemsIn(db, scope);
  const claims = db.prepare('SELECT claim FROM link_claims WHERE amount = ?');
  const grants = prices.flatMap((row) => grantOf(row, textOrNull(claims.get(String(row.id))?.claim), items));
  const findings = compareGrants(grants, items, only);
  return { ties: findings.ties, write: () => writeFindings(db, rows, findings) };
}

interface Findings extends Repeats {
  readonly overruled: ReadonlyMap<string, LeftOut>;
  readonly ties: readonly Tie[];
}

function compareGrants(grants: readonly Grant[], items: MoneyItems, only?: Part): Findings {
  const isOpen = ({ id }: MoneyItem): boolean => only?.open.has(id) ?? true;
  const byId = new Map<string | null, Grant>(grants.map((grant) => [grant.id, grant]));
  const ties: Tie[] = [];
  const note = ({ id, item }: Grant, kind: Tie['kind'], finding: string, other?: Grant): unknown =>
    ties.push({
      amount: id,
      item: item.id,
      kind,
      finding,
      target: other?.id ?? null,
      target_item: other?.item.id ?? null,
    });
  const overruled = overruledGrants(
    grants.filter(({ isCounted }) => isCounted),
    items,
    isOpen,
  );
  for (const [id, { reason, by }] of overruled) note(byId.get(id) as Grant, 'overruled', reason, by);
  const matches = new Map<string, Match>();
  for (const { amount, kind, finding, target } of only?.ties ?? []) {
    const other = byId.get(target);
    if (kind === 'overruled') overruled.set(amount, { reason: finding as Exclusion, by: other });
    else if (other) matches.set(amount, { ...JSON.parse(finding), earlier: other });
  }
  // A sum whose last reading is still to come may be stated twice too.
  const leftOut = new Map([...overruled].filter(([, { reason }]) => reason !== 'undecided'));
  const partners = new Map<string, Grant>();
  const remaining = grants.filter(({ id }) => !leftOut.has(id));
  for (const own of Map.groupBy(remaining, ({ currency }) => currency).values())
    addRepeats(own, { leftOut, partners }, (later, find) => {
      if (!isOpen(later.item)) return matches.get(later.id);
      const match = find();
      if (match) note(later, 'match', JSON.stringify({ ...match, earlier: undefined }), match.earlier);
      return match;
    });
  return { overruled, leftOut, partners, ties };
}

function writeFindings(
  db: DatabaseSync,
  rows: readonly Row[],
  { overruled, leftOut: repeated, partners }: Findings,
): void {
  const update = db.prepare(`UPDATE amounts SET (counted, ${written}) = (?, ?, ?, ?, ?) WHERE id = ?`);
  for (const row of rows) {
    const id = String(row.id);
    const found = textOrNull(row.excluded) ?? (repeated.get(id) ?? overruled.get(id))?.reason;
    const isUndecided = found === 'undecided' && row.confirmed_by !== 'person';
    const exclusion = isUndecided ? 'not adopted' : found === 'undecided' ? undefined : found;
    const cover = coverOf(id, repeated);
    const partner = partners.get(id);
    const values = [
      exclusion ?? 'adopted expenditure',
      Number(row.is_grant ? isUndecided : row.unknown),
      cover?.decision ?? null,
      partner ? (cover ?? coverOf(partner.id, repeated) ?? partner).id : null,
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

function grantOf(row: Row, claim: string | null, items: MoneyItems): Grant[] {
  const item = items(String(row.item));
  if (!item || claim === null) return [];
  const ids = { id: String(row.id), decision: String(row.decision), payeeId: textOrNull(row.payee_id) };
  const printed = {
    claim: JSON.parse(claim),
    currency: textOrNull(row.currency),
    offset: numberOrNull(row.own_start),
  };
  return [{ ...ids, ...printed, item, isCounted: row.excluded === null, isSpent: row.spent === 1 }];
}

/** Only those that decide something or are in a case. */
function itemsIn(db: DatabaseSync, scope: string | null): MoneyItems {
  const rows = db.prepare(
    `SELECT i.id, i.parent, i.title, i.case_id, i.case_number, m.meeting_key, m.date, m.body_id, d.language,
        i.reading, i.next_item, NOT max(x.outcome IN ${sqlList(adopted)}) AS ineffective,
        max(x.position) = max(x.position) FILTER (WHERE x.outcome IN ${sqlList(adopted)}) AS passed
      FROM items i CROSS JOIN meetings m ON m.id = i.meeting CROSS JOIN documents d ON d.id = m.id
      LEFT JOIN decisions x ON x.item = i.id AND +x.outcome IN ${sqlList([...adopted, ...ineffective])}
      WHERE i.id = ? AND (x.id NOT NULL OR i.case_id NOT NULL) GROUP BY i.id`,
  );
  const items = new Map<string, MoneyItem | undefined>();
  return (id) => items.getOrInsertComputed(id, () => rows.all(id).map((row) => itemOf(row, scope))[0]);
}

const itemOf = (row: Row, scope: string | null): MoneyItem => ({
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
});
