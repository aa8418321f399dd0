// Counts the matches of a search by body, year, outcome, dissent and keyword.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { adopted, sqlList } from '../outcomes.ts';
import { hasDissent } from '../search/filters.ts';
import { searchLimits } from '../search/limits.ts';
import { nearestItems } from '../search/search.ts';
import { filtersOf, type ItemsQuery, matchingItems } from './matching-items.ts';
import { optionalText } from './parameters.ts';

/** Counting blocks the server, so it stops at this many matches. */
const maxCounted = 10_000;
const maxValues = 200;

const facetValue = z.object({
  value: z.string(),
  count: z.int(),
  name: optionalText.optional(),
  organization: optionalText.optional(),
});
export type FacetValue = z.infer<typeof facetValue>;
const facet = z.array(facetValue);

const facetLists = z.object({ body: facet, year: facet, outcome: facet, dissent: facet, keyword: facet });
type FacetLists = z.infer<typeof facetLists>;

export const searchFacets = z.object({
  total: z.int(),
  truncated: z.boolean().describe(`true if only the newest ${maxCounted} matches were counted`),
  ...facetLists.shape,
  partial: facetLists
    .optional()
    .describe(`if no item has all the words: the same lists for the best ${searchLimits.partialHits} that have some`),
});
export type SearchFacets = z.infer<typeof searchFacets>;

export function facetsOf(db: DatabaseSync, query: ItemsQuery): SearchFacets {
  const items = matchingItems(db, { ...query, sort: 'newest' }, maxCounted + 1);
  const nearest = items.length === 0 && query.q ? nearestItems(db, query.q, filtersOf(query)) : [];
  return {
    total: Math.min(items.length, maxCounted),
    truncated: items.length > maxCounted,
    ...listsOf(db, items.slice(0, maxCounted)),
    ...(nearest.length > 0 && { partial: listsOf(db, nearest) }),
  };
}

function listsOf(db: DatabaseSync, items: readonly string[]): FacetLists {
  const counted = JSON.stringify(items);
  const count = (columns: string, tables: string, order = 'count DESC, 1'): FacetValue[] => {
    const sql = `SELECT ${columns}, count(DISTINCT hit.key) AS count FROM json_each(?) hit CROSS JOIN ${tables}
      GROUP BY 1 ORDER BY ${order} LIMIT ${maxValues}`;
    return facet.parse(db.prepare(sql).all(counted));
  };
  const indexed = 'search_items s ON s.item = hit.value';
  return {
    body: count(
      'b.id AS value, b.name, b.organization',
      `${indexed} CROSS JOIN meeting_bodies m ON m.meeting = s.meeting CROSS JOIN bodies b ON b.id = m.body_id`,
    ),
    year: count('substr(s.date, 1, 4) AS value', `${indexed} AND s.date IS NOT NULL`, '1 DESC'),
    outcome: count(
      'o.value',
      `${indexed} CROSS JOIN decisions d ON d.item = hit.value AND instr(s.outcomes, ' ' || d.outcome || ' ')
        CROSS JOIN json_each(json_array(d.outcome, iif(d.outcome IN ${sqlList(adopted)}, 'adopted', d.outcome))) o`,
    ),
    dissent: count("'true' AS value", `${indexed} AND ${hasDissent}`),
    keyword: count('k.value', 'items i ON i.id = hit.value CROSS JOIN json_each(i.keywords) k'),
  };
}
