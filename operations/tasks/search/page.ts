// One page of a search, with a link from each result to its evidence.
import { resultsOf, resultsQuery } from '../../../catalogue/browse/results.ts';
import { defineQuery } from '../task.ts';

export const searchPage = defineQuery(resultsQuery, resultsOf);
