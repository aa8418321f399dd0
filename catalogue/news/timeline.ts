// Gives the hits of a followed search as the steps of a case.

import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { filtersOf, type ItemsQuery, matchingItems } from '../browse/matching-items.ts';
import { type Step, stepReader } from '../case-thread.ts';
import { organizationTest } from '../organizations.ts';
import { expandQuery } from '../search/expansion.ts';
import { searchLimits } from '../search/limits.ts';
import type { PartialItems } from '../search/partial.ts';
import { parseQuery } from '../search/query-syntax.ts';
import { isQuestion, nearAnswers } from '../search/questions.ts';
import { dateOrder, hitReader } from '../search/search.ts';
import { type FollowedSearch, type SearchTimeline, searchTimeline } from './schema.ts';

const maxSteps = 1_000;

/** Oldest first. Few items have all the words of a question, so it also has the good ones among the nearest results. */
function matchesOf(db: DatabaseSync, query: ItemsQuery): { items: string[]; nearest?: PartialItems } {
  const items = matchingItems(db, { ...query, sort: 'oldest' }, -1);
  if (items.length >= searchLimits.fewHits || !query.q || !isQuestion(query.q)) return { items };
  const nearest = nearAnswers(db, query.q, filtersOf(query), items);
  const sorted = db
    .prepare(
      `SELECT s.item FROM search_items s WHERE s.item IN (SELECT value FROM json_each(?)) ORDER BY ${dateOrder('oldest')}`,
    )
    .all(JSON.stringify([...items, ...nearest.items.map(({ item }) => item)]));
  return { items: sorted.map(({ item }) => String(item)), nearest };
}

/** Item ids, oldest first. It is an error if a filter names what this catalogue lacks, such as a body. */
export function hitsOf(db: DatabaseSync, query: ItemsQuery): string[] | MinutebookError {
  try {
    return matchesOf(db, query).items;
  } catch (error) {
    if (error instanceof MinutebookError && error.code === 'bad_args') return error;
    throw error;
  }
}

/** Text outside the items makes a step without decisions, under the title of its document. */
export function stepsOf(db: DatabaseSync, items: readonly string[]): Step[] {
  const [stepOf, hitOf] = [stepReader(db, 'id'), hitReader(db, { wanted: [] })];
  const outside = (item: string): Step => {
    const { document, organization, body, date, title, closed, page } = hitOf(item, false);
    const empty = { number: null, decisions: [], next: null, open: false, settled: false, ways: [] };
    return { item, document, organization, body, date, title: title.text, closed, page, reason: '', ...empty };
  };
  return items.map((item) => stepOf(item)[0] ?? outside(item));
}

export function timelineOf(db: DatabaseSync, search: FollowedSearch, organization?: string): SearchTimeline {
  const { items: all, nearest } = matchesOf(db, search.query);
  const isOwn = organizationTest(db, organization);
  const items = all.filter((item) => isOwn(item.slice(0, item.indexOf('.'))));
  const { q } = search.query;
  const hitOf = q ? hitReader(db, expandQuery(db, parseQuery(q), null)) : undefined;
  const nearHitOf = nearest && hitReader(db, nearest);
  const steps = stepsOf(db, items.slice(-maxSteps)).map((step) => {
    const partial = nearest?.items.find(({ item }) => item === step.item);
    const { snippet, title } = (partial ? nearHitOf : hitOf)?.(step.item, false) ?? {};
    const match = [snippet, title].find((each) => each?.highlights.length) ?? null;
    const page = (match === snippet && snippet?.page) || step.page;
    const open = step.open && step.item === items.at(-1);
    return { ...step, page, open, references: step.ways, match, missing: partial?.missing ?? [] };
  });
  return searchTimeline.parse({ ...search, total: items.length, steps });
}
