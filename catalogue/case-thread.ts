// Finds the items that dealt with a case, oldest first, with their decisions and referrals.

import type { DatabaseSync } from 'node:sqlite';
import { numberKey } from './links/cases.ts';
import { textOrNull } from './links/values.ts';
import { inOrganization } from './organizations.ts';
import { settledByUser } from './outcomes.ts';
import { shownBodyName } from './tables/meeting-bodies.ts';
import { organizationName } from './tables/views.ts';

/** A referral to another body, or an earlier handling by one. */
export interface Way {
  readonly kind: 'referral' | 'history';
  readonly body: string | null;
  readonly date: string | null;
  readonly text: string;
  /** The matching item, or null if it is uncertain. `reason` says why. */
  readonly item: string | null;
  readonly reason: string | null;
}

export interface StepAmount {
  readonly value: number;
  readonly currency: string | null;
  readonly kind: string | null;
  /** True if it belongs in a sum of adopted expenditure. */
  readonly counted: boolean;
}

export interface Step {
  readonly item: string;
  readonly document: string;
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly number: string | null;
  readonly title: string;
  readonly closed: boolean;
  readonly page: number;
  readonly reason: string;
  readonly decisions: readonly {
    readonly outcome: string;
    readonly uncertain: boolean;
    readonly text: string;
    readonly operative: string | null;
    readonly amounts: readonly StepAmount[];
    readonly page: number | null;
  }[];
  /** For a postponed, referred or recommended item: the item that took the matter up again. */
  readonly next: { readonly item: string; readonly body: string | null; readonly date: string | null } | null;
  /** True if it was postponed, referred or returned, and no later mention was found. */
  readonly open: boolean;
  /** True if a user marked the matter as settled. */
  readonly settled: boolean;
  readonly ways: readonly Way[];
}

export interface CaseThread {
  readonly id: string;
  readonly number: string | null;
  readonly title: string;
  readonly steps: readonly Step[];
}

/**
 * One thread for each organization that has a case with this number or id. If none has, the number is matched as
 * a prefix.
 */
export function caseThreads(db: DatabaseSync, number: string, organization?: string): CaseThread[] {
  const own = `SELECT id, number, title FROM cases WHERE ${inOrganization(db, organization, 'scope')}`;
  const key = numberKey(number) ?? number.toLowerCase();
  db.function('key_of', (printed) => numberKey(String(printed)));
  // A case that was joined to another is still found by its own number, and any case by that of its measure.
  const exact = db
    .prepare(`${own} AND (number_key = ?1 OR id = ?2 OR id IN (SELECT case_id FROM items
      WHERE case_number NOT NULL AND case_reason <> 'its case number' AND key_of(case_number) = ?1
        OR substr(measure, -length(?1) - 1) = ' ' || ?1 OR replace(measure, ' ', '') = ?1)) ORDER BY id`)
    .all(key, number);
  const begins = db.prepare(`${own} AND substr(number_key, 1, length(?1)) = ?1 ORDER BY number_key, id LIMIT 20`);
  const rows = exact.length > 0 || key === '' ? exact : begins.all(key);
  const steps = stepReader(db);
  return rows.map((row) => ({
    id: String(row.id),
    number: textOrNull(row.number),
    title: String(row.title),
    steps: steps(String(row.id)),
  }));
}

/** Reads the steps of a case, or with `id` the one step of an item. */
export function stepReader(db: DatabaseSync, by: 'case_id' | 'id' = 'case_id'): (id: string) => Step[] {
  const items = db.prepare(
    `SELECT i.*, ${organizationName} AS organization, ${shownBodyName('m')} AS body, m.date,
      ${shownBodyName('later')} AS next_body, later.date AS next_date,
      EXISTS (SELECT 1 FROM open_matters WHERE item = i.id) AS open
      FROM items i JOIN meetings m ON m.id = i.meeting
      LEFT JOIN items n ON n.id = i.next_item LEFT JOIN meetings later ON later.id = n.meeting
      WHERE i.${by} = ? ORDER BY m.date, i.meeting, i.position`,
  );
  const decisions = db.prepare(
    'SELECT id, outcome, uncertain, text, operative, page FROM decisions WHERE item = ? ORDER BY position',
  );
  const amounts = db.prepare('SELECT value, currency, kind, counted FROM amounts WHERE decision = ? ORDER BY position');
  const ways = wayReader(db);
  return (id) =>
    items.all(id).map((row, at, { length }) => ({
      item: String(row.id),
      document: String(row.meeting),
      organization: textOrNull(row.organization),
      body: textOrNull(row.body),
      date: textOrNull(row.date),
      number: textOrNull(row.number),
      title: String(row.title),
      closed: row.closed === 1,
      page: Number(row.page_start),
      reason: String(row.case_reason),
      decisions: decisions.all(String(row.id)).map(({ id: decision, outcome, uncertain, text, operative, page }) => ({
        outcome: String(outcome),
        uncertain: uncertain === 1,
        text: String(text),
        operative: textOrNull(operative),
        amounts: amounts.all(String(decision)).map(({ value, currency, kind, counted }) => ({
          value: Number(value),
          currency: textOrNull(currency),
          kind: textOrNull(kind),
          counted: counted === 1,
        })),
        page: Number(page),
      })),
      next:
        row.next_item === null
          ? null
          : { item: String(row.next_item), body: textOrNull(row.next_body), date: textOrNull(row.next_date) },
      open: row.open === 1 && at === length - 1,
      settled: row.next_reason === settledByUser,
      ways: ways(String(row.id)),
    }));
}

function wayReader(db: DatabaseSync): (item: string) => Way[] {
  const said = db.prepare(
    `SELECT 'history' AS kind, body, date, text, earlier_item AS other, link_reason, position FROM history WHERE item = ?1
      UNION ALL SELECT 'referral', body, date, text, next_item, link_reason, position FROM referrals WHERE item = ?1
      ORDER BY kind, position`,
  );
  return (item) =>
    said.all(item).map((row) => ({
      kind: row.kind === 'history' ? 'history' : 'referral',
      body: textOrNull(row.body),
      date: textOrNull(row.date),
      text: String(row.text),
      item: textOrNull(row.other),
      reason: textOrNull(row.link_reason),
    }));
}
