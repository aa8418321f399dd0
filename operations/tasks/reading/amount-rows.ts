// All counted, unknown and left-out amounts as a table, with its column names in the first row.
import { amountSelection, amountTable } from '../../../catalogue/browse/spending.ts';
import { scopeQuery, spendingOptions } from '../../../catalogue/browse/spending-schema.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask, publicFlag } from '../task.ts';

export const amountRows = defineTask({
  input: scopeQuery.extend({ topic: spendingOptions.shape.topic, amounts: amountSelection, public: publicFlag }),
  run: ({ catalogue }, input) => catalogue.read(input.public, portable(amountTable, input.amounts, input)),
});
