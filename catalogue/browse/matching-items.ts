// Selects the items that match a search, for facets and downloads. Without words, the filters alone select.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { passagesSuffix } from '../search/definitions.ts';
import { expandQuery } from '../search/expansion.ts';
import { conditionsOf } from '../search/filters.ts';
import { parseQuery } from '../search/query-syntax.ts';
import { dateOrder, type SearchOptions, sortOrders } from '../search/search.ts';
import { typedText } from './parameters.ts';

export const itemsQuery = z.strictObject({
  q: typedText.default('').describe('as for `minutebook search`; empty lists the newest items'),
  body: typedText.min(1).optional().describe('id or name of a body'),
  year: z
    .string()
    .regex(/^\d{4}$/)
    .optional(),
  outcome: typedText.min(1).optional(),
  keyword: typedText.min(1).optional(),
  dissent: z.literal('true').optional().describe('only items with recorded dissent or a divided vote'),
  sort: z
    .enum(sortOrders)
    .optional()
    .describe('default `relevance`, which means `newest` without words and in a download'),
});
export type ItemsQuery = z.infer<typeof itemsQuery>;

export function filtersOf({ body, year, outcome, keyword, dissent, sort }: ItemsQuery): SearchOptions {
  return { body, from: year, to: year, outcome, keyword, dissent: dissent === 'true', sort };
}

/** Item ids by date. Text outside the items is matched only by words. A negative limit gives all. */
export function matchingItems(db: DatabaseSync, query: ItemsQuery, limit: number): string[] {
  const conditions = conditionsOf(db, filtersOf(query));
  if (query.q)
    conditions.push({ sql: 'search_index MATCH ?', values: [expandQuery(db, parseQuery(query.q), null).wide] });
  else conditions.push({ sql: 's.item <> s.meeting || ?', values: [passagesSuffix] });
  const tables = query.q ? 'search_index f CROSS JOIN search_items s' : 'search_items s CROSS JOIN search_items f';
  return db
    .prepare(
      `SELECT s.item FROM ${tables} ON s.key = f.rowid WHERE ${conditions.map(({ sql }) => sql).join(' AND ')}
        ORDER BY ${dateOrder(query.sort ?? 'newest')} LIMIT ?`,
    )
    .all(...conditions.flatMap(({ values }) => values), limit)
    .map(({ item }) => String(item));
}
