// Gives the hits of a followed search as the steps of a case.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '../../pipeline/errors.ts';
import { type ItemsQuery, matchingItems } from '../browse/matching-items.ts';
import { type Step, stepReader } from '../case-thread.ts';
import { hitReader } from '../search/search.ts';
import { type FollowedSearch, type SearchTimeline, searchTimeline } from './schema.ts';

const maxSteps = 1_000;

/** Item ids, oldest first. It is an error if a filter names what this catalogue lacks, such as a body. */
export function hitsOf(db: DatabaseSync, query: ItemsQuery): string[] | MinutebookError {
  try {
    return matchingItems(db, { ...query, sort: 'oldest' }, -1);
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

export function timelineOf(db: DatabaseSync, search: FollowedSearch): SearchTimeline {
  const hits = matchingItems(db, { ...search.query, sort: 'oldest' }, -1);
  const steps = stepsOf(db, hits.slice(-maxSteps)).map((step) => ({ ...step, references: step.ways }));
  return searchTimeline.parse({ ...search, total: hits.length, steps });
}
