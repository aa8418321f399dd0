// Summarises an archive: its bodies, years, coverage, quality, outcomes and failures.
import * as z from 'zod';
import { missingIn } from '../../../catalogue/check-up/missing/list.ts';
import { searchOptions } from '../../../catalogue/search/options.ts';
import { type Statistics, statisticsOf } from '../../../catalogue/statistics.ts';
import { defineTask, publicFlag } from '../task.ts';

export const statistics = defineTask({
  input: z.strictObject({ organization: searchOptions.shape.organization, public: publicFlag }),
  run: async ({ store, catalogue }, { organization, public: isPublic }): Promise<Statistics> => ({
    ...(await catalogue.read(isPublic, (db) => statisticsOf(db, organization))),
    ...(!isPublic && (await missingIn(store, (use) => catalogue.read(false, use), { organization }))),
  }),
});
