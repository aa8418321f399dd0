// Lists the documents in which a dispute recurs.

import { recurrencesOf, recurrencesQuery } from '../../../catalogue/browse/disputes.ts';
import { defineQuery } from '../task.ts';

export const disputeRecurrences = defineQuery(recurrencesQuery, recurrencesOf);
