// Counts decisions by period, organization, body, outcome and person, and by what each filter would give.

import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '../check-up/rows.ts';
import { organizationNames } from '../organizations.ts';
import { filtersFinding } from '../outcomes.ts';
import { payeeName } from '../tables/sums.ts';
import type { Entry } from './entries.ts';
import { type FlagFilter, noTopic, type PersonFilter, personFilters, type Role } from './filter-names.ts';
import { passing, type Test } from './filters.ts';
import type { CountKey } from './options.ts';
import type { People } from './people.ts';
import type { Choice, Count, DecisionCounts, DecisionFacets, PersonCount } from './schema.ts';

type Values = (entry: Entry) => Iterable<string | null>;
type Describe = (value: string | null) => Pick<Count, 'name' | 'organization'>;

const periods = {
  year: (date: string) => date.slice(0, 4),
  quarter: (date: string) => `${date.slice(0, 4)}-Q${Math.ceil(Number(date.slice(5, 7)) / 3)}`,
  month: (date: string) => date.slice(0, 7),
};

const roles: readonly Role[] = Object.values(personFilters);

/** In the order in which the values first occur. */
function tally(entries: readonly Entry[], valuesOf: Values): Map<string | null, number> {
  const counts = new Map<string | null, number>();
  for (const entry of entries) for (const value of valuesOf(entry)) counts.set(value, (counts.get(value) ?? 0) + 1);
  return counts;
}

function ranked(counts: ReadonlyMap<string | null, number>, describe: Describe = () => ({})): Count[] {
  return Array.from(counts, ([value, count]) => ({ value, ...describe(value), count })).sort(
    (one, other) => other.count - one.count || (String(one.value) < String(other.value) ? -1 : 1),
  );
}

function bodyDescriber(db: DatabaseSync): Describe {
  const rows = rowsOf<{ id: string; name: string; organization: string | null }>(
    db,
    'SELECT id, name, organization FROM bodies',
  );
  const bodies = new Map<string | null, ReturnType<Describe>>(rows.map(({ id, ...names }) => [id, names]));
  return (id) => bodies.get(id) ?? {};
}

const personDescriber =
  (people: People): Describe =>
  (id) => {
    const { name = '', organization = null } = people.get(id ?? '') ?? {};
    return { name, organization };
  };

/** The people who had one of these roles in a decision, each once. */
const peopleIn =
  (people: People, ...wanted: readonly Role[]): Values =>
  (entry) => {
    const ids: string[] = [];
    for (const role of wanted)
      for (const { id } of entry[role]) {
        const person = id === null ? undefined : people.get(id);
        if (person && !ids.includes(person.id)) ids.push(person.id);
      }
    return ids;
  };

/**
 * `entries` must be in order of date. A decision of a joint meeting counts for each of its bodies. Given those of them that
 * are `business`, each count also has their number.
 */
export function countsOf(
  db: DatabaseSync,
  all: readonly Entry[],
  keys: readonly CountKey[],
  people: () => People,
  business?: readonly Entry[],
): DecisionCounts {
  const counted = (key: CountKey, entries: readonly Entry[]): Count[] => {
    if (key === 'outcome' || key === 'kind') return ranked(tally(entries, (entry) => [entry[key]]));
    if (key === 'topic') {
      const topics = ranked(tally(entries, ({ topic }) => (topic ? [topic] : [])));
      return [...topics, { value: null, count: entries.filter(({ topic }) => topic === null).length }];
    }
    if (key === 'organization') {
      const names = organizationNames(db);
      return ranked(tally(entries, ({ scope }) => [names.get(scope) ?? null]));
    }
    if (key === 'body')
      return ranked(
        tally(entries, ({ bodies }) => (bodies.length > 0 ? bodies : [null])),
        bodyDescriber(db),
      );
    if (key === 'person') return personCounts(entries, people());
    const byPeriod = tally(entries, ({ date }) => [date && periods[key](date)]);
    return Array.from(byPeriod, ([value, count]) => ({ value, count }));
  };
  const withBusiness = (key: CountKey): Count[] => {
    if (!business || key === 'kind' || key === 'person') return counted(key, all);
    const shares = new Map(counted(key, business).map(({ value, count }) => [value, count]));
    return counted(key, all).map((row) => ({ ...row, business: shares.get(row.value) ?? 0 }));
  };
  return Object.fromEntries(keys.map((key) => [key, withBusiness(key)]));
}

function personCounts(entries: readonly Entry[], people: People): PersonCount[] {
  const byRole = new Map(roles.map((role) => [role, tally(entries, peopleIn(people, role))]));
  return ranked(tally(entries, peopleIn(people, ...roles)), personDescriber(people)).map((row) => {
    const of = (role: Role): number => byRole.get(role)?.get(row.value) ?? 0;
    return { ...row, moved: of('moved'), opposed: of('opposed'), abstained: of('abstained'), absent: of('absent') };
  });
}

function payeeDescriber(db: DatabaseSync): Describe {
  const name = db.prepare(`SELECT ${payeeName('?')} AS name`);
  return (id) => ({ name: String(name.get(id)?.name) });
}

/** A filter's own choice is left out of its counts, so that they show what another or a further choice would give. */
export function facetsOf(
  db: DatabaseSync,
  all: readonly Entry[],
  tests: readonly Test[],
  people: People,
): DecisionFacets {
  const matching = passing(all, tests);
  const without = (name: Test['name']): readonly Entry[] => {
    const others = tests.filter((test) => test.name !== name);
    return others.length === tests.length ? matching : passing(all, others);
  };
  const choices = (name: Test['name'], valuesOf: Values, describe?: Describe): Choice[] => {
    const chosen = tests.find((test) => test.name === name)?.values ?? [];
    const counts = new Map([...chosen.map((value) => [value, 0] as const), ...tally(without(name), valuesOf)]);
    return ranked(counts, describe).flatMap(({ value, ...rest }) =>
      value === null ? [] : { value, ...rest, selected: chosen.includes(value) },
    );
  };
  const person = (name: PersonFilter): Choice[] =>
    choices(name, peopleIn(people, personFilters[name]), personDescriber(people));
  const flagged = (name: FlagFilter): number => without(name).filter((entry) => entry[name]).length;
  return {
    body: choices('body', ({ bodies }) => bodies, bodyDescriber(db)),
    kind: choices('kind', ({ kind }) => [kind]),
    outcome: choices('outcome', ({ outcome }) => filtersFinding(outcome)),
    topic: all.some(({ topic }) => topic) ? choices('topic', ({ topic }) => [topic ?? noTopic]) : [],
    measure: choices('measure', ({ measureKind }) => [measureKind]),
    currency: choices('currency', ({ currency }) => [currency]),
    payee: choices('payee', ({ payees }) => payees, payeeDescriber(db)),
    movedBy: person('movedBy'),
    opposedBy: person('opposedBy'),
    abstainedBy: person('abstainedBy'),
    missedBy: person('missedBy'),
    final: flagged('final'),
    divided: flagged('divided'),
    withAttachments: flagged('withAttachments'),
    closed: flagged('closed'),
    confirmed: flagged('confirmed'),
    uncertain: flagged('uncertain'),
  };
}
