// Turns the filters of the list of decisions into one test each.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '../../pipeline/errors.ts';
import { payeeNamed } from '../browse/payees.ts';
import { parseFilter } from '../filter.ts';
import { bodiesNamed, scopesNamed } from '../search/filters.ts';
import type { Entry } from './entries.ts';
import { flagFilters, personFilterNames, personFilters } from './filter-names.ts';
import { type DecisionFilters, listOf } from './options.ts';
import { peopleOf, personNamed } from './people.ts';
import { decisionsWithWords } from './words.ts';

export interface Test {
  readonly name: keyof DecisionFilters;
  /** The ids or values that the filter has chosen. */
  readonly values: readonly string[];
  passes(entry: Entry): boolean;
}

/** Throws `bad_args` for an invalid date or range, and for a name that fits nothing. */
export function testsOf(db: DatabaseSync, entries: readonly Entry[], filters: DecisionFilters): Test[] {
  const tests: Test[] = [];
  const add = (name: Test['name'], passes: Test['passes'], values: readonly string[] = []): void =>
    void tests.push({ name, passes, values });
  const { query, organization, minSum, maxSum } = filters;
  const { from, to } = parseFilter({ from: filters.from, to: filters.until });
  if (from !== null && to !== null && from > to)
    throw new MinutebookError('bad_args', `The period ends on ${to}, before it begins on ${from}.`);
  if (from !== null) add('from', ({ date }) => date !== null && date >= from);
  if (to !== null) add('until', ({ date }) => date !== null && date <= to);
  if (filters.id !== undefined) add('id', ({ id }) => id === filters.id);
  if (query) {
    const ids = decisionsWithWords(db, entries, query);
    add('query', ({ id }) => ids.has(id));
  }
  if (organization !== undefined) {
    const scopes = new Set<string | null>(scopesNamed(db, organization));
    add('organization', ({ scope }) => scopes.has(scope));
  }
  const bodies = listOf(filters.body).flatMap((name) => bodiesNamed(db, name));
  if (bodies.length > 0) add('body', (entry) => entry.bodies.some((id) => bodies.includes(id)), bodies);
  const kinds = listOf(filters.kind);
  if (kinds.length > 0) add('kind', ({ kind }) => kinds.includes(kind), kinds);
  const outcomes = listOf(filters.outcome);
  if (outcomes.length > 0) add('outcome', ({ outcome }) => outcomes.includes(outcome), outcomes);
  if (filters.payee !== undefined) {
    const payee = payeeNamed(db, filters.payee);
    add('payee', ({ payees }) => payees.includes(payee), [payee]);
  }
  if (minSum !== undefined) add('minSum', ({ sum }) => sum !== null && sum >= minSum);
  if (maxSum !== undefined) add('maxSum', ({ sum }) => sum !== null && sum <= maxSum);
  const currency = filters.currency?.toUpperCase();
  if (currency) add('currency', (entry) => entry.currency === currency, [currency]);
  for (const name of flagFilters) if (filters[name] !== undefined) add(name, (entry) => entry[name] === filters[name]);
  for (const name of personFilterNames) {
    const typed = filters[name];
    if (typed === undefined) continue;
    const people = peopleOf(db, entries);
    const person = personNamed(db, people, typed);
    add(name, (entry) => entry[personFilters[name]].some(({ id }) => people.get(id ?? '') === person), [person.id]);
  }
  return tests;
}

export const passing = (entries: readonly Entry[], tests: readonly Test[]): Entry[] =>
  entries.filter((entry) => tests.every(({ passes }) => passes(entry)));
