// Lists the papers that can be linked to a meeting, or the meetings that a paper can be linked to.

import { choicesQuery, listPaperChoices } from '../../../catalogue/browse/papers.ts';
import { defineQuery } from '../task.ts';

export const paperChoices = defineQuery(choicesQuery, listPaperChoices);
