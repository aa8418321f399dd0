// Gives an organization's default or usual currency to the sums that name none.
import type { DatabaseSync } from 'node:sqlite';
import { assumedCurrency } from '#extractors/parse/amounts/shared-signs.ts';
import { sharedSigns } from '#extractors/text/international.ts';
import { memoised } from '../memoised.ts';
import { noteMeetings } from './business/tables.ts';
import { isInMeeting } from './people/group.ts';
import { textOrNull } from './values.ts';

const noted = 'link_changes c CROSS JOIN meetings m ON m.id = c.meeting';
const amounts = `${noted} CROSS JOIN amounts a ON ${isInMeeting('a')} CROSS JOIN decisions x ON x.id = a.decision`;
/** `decisions.amounts` keeps the record's own currency. */
const printed = "x.amounts ->> (a.position - 1) ->> 'currency'";

/** By table: the rows of the noted meetings whose record has no currency. */
const withoutCurrency = {
  amounts: `SELECT a.id, a.verbatim, a.currency, z.default_currency, m.scope FROM ${amounts}
    CROSS JOIN link_signatures z ON z.meeting = m.id WHERE ${printed} IS NULL`,
  item_amounts: `SELECT a.id, a.verbatim, a.currency, z.default_currency, m.scope
    FROM ${noted} CROSS JOIN item_amounts a ON ${isInMeeting('a')}
    CROSS JOIN link_signatures z ON z.meeting = m.id WHERE a.printed_currency IS NULL`,
};

/** Meetings that must show a currency before it is assumed for the others. */
const minMeetings = 3;

/** The currency that the records of an organization show, if all of them show the same. */
function usualCurrency(db: DatabaseSync, scope: string): string | null {
  const codes = 'SELECT code FROM link_currencies WHERE scope = ? ORDER BY code';
  const first = db.prepare(`${codes} LIMIT ${minMeetings}`).all(scope);
  const last = db.prepare(`${codes} DESC`).get(scope)?.code;
  return first.length === minMeetings && first[0]?.code === last ? String(last) : null;
}

/** Stores the currencies that the noted meetings print. If an organization's usual one changes, it notes all its meetings. */
function writePrinted(db: DatabaseSync): void {
  const stored = 'FROM link_currencies WHERE meeting IN (SELECT meeting FROM link_changes)';
  const scopes = db.prepare(`SELECT scope ${stored} UNION SELECT m.scope FROM ${noted} WHERE +m.scope NOT NULL`).all();
  const before = new Map(scopes.map(({ scope }) => [String(scope), usualCurrency(db, String(scope))]));
  db.exec(`DELETE ${stored}; INSERT INTO link_currencies
    SELECT DISTINCT m.id, ${printed} AS code, m.scope FROM ${amounts} WHERE +m.scope NOT NULL AND code NOT NULL`);
  const note = db.prepare(noteMeetings('SELECT id FROM meetings WHERE scope = ?'));
  for (const [scope, usual] of before) if (usualCurrency(db, scope) !== usual) note.run(scope);
}

/** Of the meetings in `link_changes`. It also follows a default that was changed or taken back. */
export function writeCurrencies(db: DatabaseSync): void {
  writePrinted(db);
  const usualIn = memoised((scope) => usualCurrency(db, scope));
  for (const [table, sql] of Object.entries(withoutCurrency)) {
    const update = db.prepare(`UPDATE ${table} SET currency = ? WHERE id = ?`);
    for (const row of db.prepare(sql).all()) {
      const [verbatim, scope] = [String(row.verbatim), textOrNull(row.scope)];
      const usual = scope !== null && sharedSigns.some(([sign]) => sign.test(verbatim)) ? usualIn(scope) : null;
      const currency = assumedCurrency(verbatim, textOrNull(row.default_currency) ?? usual);
      if (row.currency !== currency) update.run(currency, String(row.id));
    }
  }
}

/** Defines the SQL function `assumed_currency(verbatim, default_currency)`. */
export function defineAssumedCurrency(db: DatabaseSync): void {
  db.function('assumed_currency', (verbatim, assumed) => assumedCurrency(String(verbatim), textOrNull(assumed)));
}
