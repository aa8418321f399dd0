// One page of the decisions that pass some filters, with their counts.
import { listDecisions } from '../../../catalogue/decisions/list.ts';
import { decisionsQuery } from '../../../catalogue/decisions/options.ts';
import { defineQuery } from '../task.ts';

export const decisions = defineQuery(decisionsQuery, listDecisions);
