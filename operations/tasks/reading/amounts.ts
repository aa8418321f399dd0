import { amountsQuery, listAmounts } from '../../../catalogue/browse/spending.ts';
import { defineQuery } from '../task.ts';

export const amounts = defineQuery(amountsQuery, listAmounts);
