// One page of the decisions that pass some filters, with their counts.
import { missingIn } from '../../../catalogue/check-up/missing/list.ts';
import { listDecisions } from '../../../catalogue/decisions/list.ts';
import { decisionsQuery } from '../../../catalogue/decisions/options.ts';
import type { DecisionPage } from '../../../catalogue/decisions/schema.ts';
import { portable } from '../../../catalogue/portable.ts';
import { defineTask, publicFlag } from '../task.ts';

export const decisions = defineTask({
  input: decisionsQuery.extend({ public: publicFlag }),
  async run({ store, catalogue }, { public: isPublic, ...query }): Promise<DecisionPage> {
    const page = await catalogue.read(isPublic, portable(listDecisions, query));
    if (isPublic || query.id !== undefined) return page;
    return { ...page, ...(await missingIn(store, (use) => catalogue.read(false, use), query)) };
  },
});
