// Suggests payees whose names are so alike that they may be one, largest sums first.

import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { withinOneEdit } from '#extractors/text/similarity.ts';
import { rules } from '../links/rules.ts';
import { inOrganization } from '../organizations.ts';
import { payeeName } from '../tables/sums.ts';
import { rowsOf } from './rows.ts';
import type { PayeeDoubt } from './schema.ts';

interface Payee {
  readonly id: string;
  readonly name: string;
  readonly scope: string | null;
  readonly currency: string | null;
  readonly total: number;
  readonly confirmed: number;
  readonly unknown: number;
  readonly amounts: number;
}

/** Letters at the start of a name that may be initials: "M. Holm" and "J. Holm" are two people. */
const initials = 2;
/** A name that begins more names than this is a place or a word such as "County". */
const maxLonger = 3;

const payeesSql = (condition: string): string => `SELECT p.*, ${payeeName('p.id')} AS name FROM (
    SELECT a.payee_id AS id, m.scope, a.currency, count(*) AS amounts, total(a.value) FILTER (WHERE a.counted) AS total,
        total(a.value) FILTER (WHERE a.counted AND a.confirmed_by NOT NULL) AS confirmed,
        total(abs(a.value)) FILTER (WHERE a.unknown) AS unknown
      FROM amounts a JOIN meetings m ON m.id = substr(a.id, 1, 64) AND m.preferred
      WHERE a.payee_id NOT NULL AND (a.counted OR a.unknown) AND ${condition} GROUP BY 1, 2, 3) p ORDER BY id, scope, currency`;

/** Only the payees of one organization are compared. */
export function findPayeeDoubts(
  db: DatabaseSync,
  dismissed: ReadonlySet<string> = new Set(),
  organization?: string,
): PayeeDoubt[] {
  const own = rowsOf<Payee>(db, payeesSql(inOrganization(db, organization, 'm.scope')));
  const groups = Map.groupBy(own, ({ scope, currency }) => `${scope} ${currency}`);
  const doubts = [...groups.values()]
    .flatMap((payees) => [...misspelled(payees), ...shortened(payees)])
    .map((pair) => doubtOf(pair, dismissed))
    .sort((one, other) => other.total + other.unknownTotal - one.total - one.unknownTotal);
  return Array.from(Map.groupBy(doubts, ({ id }) => id).values(), ([first]) => first ?? []).flat();
}

function doubtOf(pair: readonly Payee[], dismissed: ReadonlySet<string>): PayeeDoubt {
  const id = hash('sha256', `payees ${pair.map((each) => each.id).sort()}`).slice(0, 10);
  const ordered = pair.toSorted((one, other) => other.amounts - one.amounts || other.total - one.total);
  const sum = (key: 'total' | 'confirmed' | 'unknown'): number =>
    Math.round(100 * pair.reduce((all, each) => all + each[key], 0)) / 100;
  return {
    id,
    names: ordered.map(({ name }) => name),
    subjects: ordered.map((each) => each.id),
    currency: pair[0]?.currency ?? null,
    total: sum('total'),
    confirmedTotal: sum('confirmed'),
    unknownTotal: sum('unknown'),
    dismissed: dismissed.has(id),
  };
}

/** One letter differs, or two have changed places. Such ids are equal once each has lost a letter. */
function misspelled(payees: readonly Payee[]): Payee[][] {
  const keyed = payees
    .filter(({ id }) => id.length >= rules.minFuzzyWord)
    .flatMap((payee) => {
      const keys = [...`${payee.id} `].map((_, at) => payee.id.slice(0, at) + payee.id.slice(at + 1)).slice(initials);
      return Array.from(new Set(keys), (key) => ({ key, payee }));
    });
  const letters = (id: string): string => [...id].sort().join('');
  const areNear = (one: string, other: string): boolean =>
    one.replaceAll(/\D/gu, '') === other.replaceAll(/\D/gu, '') &&
    (withinOneEdit(one, other) || letters(one) === letters(other));
  return [...Map.groupBy(keyed, ({ key }) => key).values()].flatMap((same) =>
    same.flatMap(({ payee }, at) =>
      same.slice(0, at).flatMap((other) => (areNear(payee.id, other.payee.id) ? [[other.payee, payee]] : [])),
    ),
  );
}

/** One name of several words begins the other: "Elm Joinery" and "Elm Joinery Services". Takes the payees by id. */
function shortened(payees: readonly Payee[]): Payee[][] {
  return payees.flatMap((payee, at) => {
    const longer = payees.slice(at + 1, at + maxLonger + 2).filter(({ id }) => id.startsWith(payee.id));
    const isSpecific =
      payee.id.length >= rules.minFuzzyLength && payee.name.includes(' ') && longer.length <= maxLonger;
    return isSpecific ? longer.map((other) => [payee, other]) : [];
  });
}
