// Gives an organization's default or usual currency to the sums that name none.
import type { DatabaseSync } from 'node:sqlite';
import { assumedCurrency } from '../../extractors/parse/amounts/shared-signs.ts';
import { sharedSigns } from '../../extractors/text/international.ts';
import { isInMeeting } from './people/group.ts';
import { textOrNull } from './values.ts';

/** By table: the rows of a scope whose record has no currency. `decisions.amounts` keeps the record's own. */
const withoutCurrency = {
  amounts: `SELECT a.id, a.verbatim, a.currency, z.default_currency
    FROM meetings m CROSS JOIN amounts a ON ${isInMeeting('a')} CROSS JOIN decisions x ON x.id = a.decision
    CROSS JOIN link_signatures z ON z.meeting = m.id
    WHERE m.scope IS ? AND x.amounts ->> (a.position - 1) ->> 'currency' IS NULL`,
  item_amounts: `SELECT a.id, a.verbatim, a.currency, z.default_currency
    FROM item_amounts a CROSS JOIN items i ON i.id = a.item CROSS JOIN meetings m ON m.id = i.meeting
    CROSS JOIN link_signatures z ON z.meeting = m.id WHERE m.scope IS ? AND a.printed_currency IS NULL`,
};

/** Meetings that must show a currency before it is assumed for the others. */
const minMeetings = 3;

/** The currency that the records of an organization show, if all of them show the same. */
function usualCurrency(db: DatabaseSync, scope: string | null): string | null {
  const sql = `SELECT x.amounts ->> (a.position - 1) ->> 'currency' AS code, count(DISTINCT m.id) AS meetings
    FROM meetings m CROSS JOIN amounts a ON ${isInMeeting('a')} CROSS JOIN decisions x ON x.id = a.decision
    WHERE m.scope = ? AND code NOT NULL GROUP BY code`;
  const [only, other] = db.prepare(sql).all(scope);
  return only && !other && Number(only.meetings) >= minMeetings ? String(only.code) : null;
}

/** Also follows a default that was changed or taken back. */
export function writeCurrencies(db: DatabaseSync, scope: string | null): void {
  let usual: string | null | undefined;
  const usualFor = (verbatim: string): string | null => {
    if (!sharedSigns.some(([sign]) => sign.test(verbatim))) return null;
    if (usual === undefined) usual = usualCurrency(db, scope);
    return usual;
  };
  for (const [table, sql] of Object.entries(withoutCurrency)) {
    const update = db.prepare(`UPDATE ${table} SET currency = ? WHERE id = ?`);
    for (const row of db.prepare(sql).all(scope)) {
      const verbatim = String(row.verbatim);
      const currency = assumedCurrency(verbatim, textOrNull(row.default_currency) ?? usualFor(verbatim));
      if (row.currency !== currency) update.run(currency, String(row.id));
    }
  }
}

/** Defines the SQL function `assumed_currency(verbatim, default_currency)`. */
export function defineAssumedCurrency(db: DatabaseSync): void {
  db.function('assumed_currency', (verbatim, assumed) => assumedCurrency(String(verbatim), textOrNull(assumed)));
}
