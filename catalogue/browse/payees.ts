// Adds up the spending of each payee, and finds a payee by name.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { rowsOf } from '../check-up/rows.ts';
import { payeeIdOf } from '../links/payee-ids.ts';
import { payeeName } from '../tables/sums.ts';
import { type PayeeTotal, payeeTotal, type SpendingScope } from './spending-schema.ts';
import { withinScope } from './topic-spending.ts';

/** Largest first within each currency. */
export function listPayees(db: DatabaseSync, { body, from, until, ...scope }: SpendingScope): PayeeTotal[] {
  const sql = `${withinScope(db, scope)}SELECT payee_id AS id, payee AS name, currency, round(total(total), 2) AS total, sum(decisions) AS decisions,
      round(total(unknown_total), 2) AS unknownTotal, round(total(confirmed_total), 2) AS confirmedTotal
    FROM payee_totals WHERE (?1 IS NULL OR body_id = ?1) AND (?2 IS NULL OR year >= ?2) AND (?3 IS NULL OR year <= ?3)
    GROUP BY currency, payee_id ORDER BY currency NULLS LAST, 4 DESC, 6 DESC, payee_id`;
  return rowsOf<PayeeTotal>(db, sql, body ?? null, from ?? null, until ?? null).map((row) => payeeTotal.parse(row));
}

/** Names to suggest when several payees fit. */
const shownNames = 8;

/** Takes an id, any spelling of a name, or a part of one. Throws `bad_args` unless exactly one payee fits. */
export function payeeNamed(db: DatabaseSync, typed: string): string {
  const languages = rowsOf<{ language: string }>(db, 'SELECT DISTINCT language FROM documents WHERE language NOT NULL');
  const wanted = [typed, ...languages.flatMap(({ language }) => payeeIdOf(typed, language) ?? [])];
  const fitting = rowsOf<{ id: string; name: string; printed: string }>(
    db,
    `SELECT id, ${payeeName('p.id')} AS name, printed
      FROM (SELECT payee_id AS id, json_group_array(DISTINCT printed_payee_id) AS printed FROM amounts
        WHERE EXISTS (SELECT 1 FROM json_each(?) WHERE instr(printed_payee_id, value)) GROUP BY 1) p ORDER BY id`,
    JSON.stringify(wanted),
  );
  const [only, second] = fitting;
  const [exact] = wanted.flatMap((each) => fitting.filter(({ printed }) => printed.includes(JSON.stringify(each))));
  const found = exact?.id ?? (second ? undefined : only?.id);
  if (found) return found;
  const names = fitting.slice(0, shownNames).map(({ name }) => name);
  throw new MinutebookError(
    'bad_args',
    only
      ? `Several payees match ${JSON.stringify(typed)}. Give one of these names: ${names.join('; ')}.`
      : `No payee matches ${JSON.stringify(typed)}. Check the spelling in the list of payees.`,
  );
}
