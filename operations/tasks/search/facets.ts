// Counts the matches of a search by body, year, outcome, dissent and keyword.
import { facetsOf } from '../../../catalogue/browse/facets.ts';
import { itemsQuery } from '../../../catalogue/browse/matching-items.ts';
import { defineQuery } from '../task.ts';

export const searchFacets = defineQuery(itemsQuery, facetsOf);
