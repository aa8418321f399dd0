// Selects the items that match a search, for facets and downloads. Without words, the filters alone select.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { expandQuery } from '../search/expansion.ts';
import { conditionsOf } from '../search/filters.ts';
import { searchOptions } from '../search/options.ts';
import { parseQuery } from '../search/query-syntax.ts';
import { dateOrder, filteredItems, type SearchOptions } from '../search/search.ts';
import { typedText } from './parameters.ts';

/** The options of a search as a query string has them. */
export const itemsQuery = searchOptions.extend({
  q: typedText.default('').describe('as for `minutebook search`; empty lists the newest items'),
  body: typedText.min(1).optional().describe('id or name of a body'),
  year: z
    .string()
    .regex(/^\d{4}$/)
    .optional()
    .describe('the same as `from` and `to` with that year'),
  keyword: typedText.min(1).optional(),
  dissent: z.literal('true').optional().describe('only items with recorded dissent or a divided vote'),
  allVersions: z.literal('true').optional().describe('include superseded drafts and copies'),
  sort: searchOptions.shape.sort.describe('default `relevance`, which means `newest` without words and in a download'),
});
export type ItemsQuery = z.infer<typeof itemsQuery>;

export function filtersOf({ q: _, year, from = year, to = year, ...query }: ItemsQuery): SearchOptions {
  return { ...query, from, to, dissent: query.dissent === 'true', allVersions: query.allVersions === 'true' };
}

/** Item ids by date. A negative limit gives all. */
export function matchingItems(db: DatabaseSync, query: ItemsQuery, limit: number): string[] {
  if (!query.q) return filteredItems(db, filtersOf(query), limit);
  const conditions = conditionsOf(db, filtersOf(query));
  conditions.push({ sql: 'search_index MATCH ?', values: [expandQuery(db, parseQuery(query.q), null).wide] });
  return db
    .prepare(
      `SELECT s.item FROM search_index f CROSS JOIN search_items s ON s.key = f.rowid WHERE ${conditions.map(({ sql }) => sql).join(' AND ')}
        ORDER BY ${dateOrder(query.sort ?? 'newest')} LIMIT ?`,
    )
    .all(...conditions.flatMap(({ values }) => values), limit)
    .map(({ item }) => String(item));
}
