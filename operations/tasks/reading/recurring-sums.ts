import { listRecurringSums, recurringSumsQuery } from '../../../catalogue/browse/recurring-sums.ts';
import { defineQuery } from '../task.ts';

export const recurringSums = defineQuery(recurringSumsQuery, listRecurringSums);
