// Lists, sorts and counts the decisions that pass some filters.
import type { DatabaseSync } from 'node:sqlite';
import { countsOf, facetsOf } from './counts.ts';
import { type Entry, entriesOf } from './entries.ts';
import { passing, testsOf } from './filters.ts';
import { type DecisionSelection, type DecisionsQuery, listOf } from './options.ts';
import { type People, peopleOf } from './people.ts';
import { rowReader } from './rows.ts';
import type { DecisionPage, ListedDecision } from './schema.ts';
import { countUnreadMeetings } from './unread.ts';

export function listDecisions(db: DatabaseSync, query: DecisionsQuery): DecisionPage {
  const { sort, cursor, limit, countBy, facets } = query;
  const all = entriesOf(db);
  const tests = testsOf(db, all, query);
  const matching = passing(all, tests);
  const people = (): People => peopleOf(db, all);
  const otherTests = tests.filter(({ name }) => name !== 'kind');
  const unreadMeetings = countUnreadMeetings(db, query);
  const isByTopic = tests.some(({ name }) => name === 'topic') || listOf(countBy).includes('topic');
  const withoutTopic = (): number =>
    passing(
      all,
      tests.filter(({ name }) => name !== 'topic'),
    ).filter(({ topic }) => topic === null).length;
  const hasAllKinds = otherTests.length === tests.length;
  const business = hasAllKinds ? matching.filter(({ kind }) => kind === 'business') : undefined;
  const end = cursor + limit;
  return {
    total: matching.length,
    decisions: limit === 0 ? [] : sorted(matching, sort).slice(cursor, end).map(rowReader(db)),
    next: limit > 0 && end < matching.length ? String(end) : null,
    ...(business ? { business: business.length } : { otherKinds: passing(all, otherTests).length - matching.length }),
    ...(isByTopic && { withoutTopic: withoutTopic(), hasTopics: all.some(({ topic }) => topic) }),
    ...(unreadMeetings > 0 && { unreadMeetings }),
    ...(countBy && { counts: countsOf(db, matching, listOf(countBy), people, business) }),
    ...(facets && { facets: facetsOf(db, all, tests, people()) }),
  };
}

/** The ids of all that match, for a download that reads their rows in portions. */
export function matchingDecisions(db: DatabaseSync, selection: DecisionSelection): string[] {
  const all = entriesOf(db);
  return sorted(passing(all, testsOf(db, all, selection)), selection.sort).map(({ id }) => id);
}

/** Leaves out any that is no longer there. */
export function decisionsById(db: DatabaseSync, ids: readonly string[]): ListedDecision[] {
  const wanted = new Set(ids);
  const found = new Map(entriesOf(db).flatMap((entry) => (wanted.has(entry.id) ? [[entry.id, entry] as const] : [])));
  return ids.flatMap((id) => found.get(id) ?? []).map(rowReader(db));
}

/** The decisions of a day stay in printed order. Those without a date or a sum come last. */
function sorted(oldestFirst: readonly Entry[], sort: DecisionSelection['sort']): readonly Entry[] {
  if (sort === 'oldest') return oldestFirst;
  const days = [...Map.groupBy(oldestFirst, ({ date }) => date)];
  const newestFirst = [...days.filter(([date]) => date).reverse(), ...days.filter(([date]) => !date)].flatMap(
    ([, day]) => day,
  );
  if (sort === 'newest') return newestFirst;
  const direction = sort === 'largest' ? -1 : 1;
  const withSum = newestFirst.filter(({ sum }) => sum !== null);
  withSum.sort((one, other) => direction * (Number(one.sum) - Number(other.sum)));
  return [...withSum, ...newestFirst.filter(({ sum }) => sum === null)];
}
