// Lists the papers of a meeting, or the meetings of a paper.

import { papersOf, papersQuery } from '../../../catalogue/browse/papers.ts';
import { defineQuery } from '../task.ts';

export const papersOfDocument = defineQuery(papersQuery, papersOf);
