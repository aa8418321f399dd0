// Turns the filters of the list of decisions into one test each.

import type { DatabaseSync } from 'node:sqlite';
import { fold } from '#extractors/text/folding.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { payeeNamed } from '../browse/payees.ts';
import { parseFilter } from '../filter.ts';
import { scopesNamed } from '../organizations.ts';
import { outcomesFoundBy } from '../outcomes.ts';
import { bodiesNamed } from '../search/filters.ts';
import type { Entry } from './entries.ts';
import { flagFilters, measureKinds, noTopic, personFilterNames, personFilters } from './filter-names.ts';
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
  const found = outcomes.flatMap(outcomesFoundBy);
  if (outcomes.length > 0) add('outcome', ({ outcome }) => found.includes(outcome), outcomes);
  const topics = listOf(filters.topic);
  if (topics.length > 0) add('topic', ({ topic }) => topics.includes(topic ?? noTopic), topics);
  if (filters.measure !== undefined) add('measure', measureTest(filters.measure), [filters.measure.toLowerCase()]);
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

/** Takes a kind, a number, or both: `ordinance`, `2024-14`, `Ord. No. 2024-14`. */
function measureTest(typed: string): Test['passes'] {
  const words = fold(typed)
    .replaceAll(/ ?[–-] ?/gu, '-')
    .replace(/ of (?=\d{4}$)/u, '/');
  const kind = measureKinds.find((each) => words === each || words === `${each}s`);
  if (kind) return ({ measureKind }) => measureKind === kind;
  const [, label = '', number] = /^(?:(\p{L}{3})\S* )?(?:.* )?(?:#|n[or]\.)?(\S*\d\S*)$/u.exec(words) ?? [];
  if (number === undefined)
    throw new MinutebookError('bad_args', 'Give the measure as ordinance, resolution, or a number such as 2024-14.');
  return ({ measure, measureKind }) =>
    !!measure?.endsWith(` ${number}`) && [measure, measureKind].some((name) => name?.startsWith(label));
}

export const passing = (entries: readonly Entry[], tests: readonly Test[]): Entry[] =>
  entries.filter((entry) => tests.every(({ passes }) => passes(entry)));
