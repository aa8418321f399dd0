// Summarises an archive: its bodies, years, coverage, quality, outcomes and failures.
import * as z from 'zod';
import { missingIn } from '../../../catalogue/check-up/missing/list.ts';
import { type Statistics, statisticsOf } from '../../../catalogue/statistics.ts';
import { defineTask, publicFlag } from '../task.ts';

export const statistics = defineTask({
  input: z.strictObject({ public: publicFlag }),
  run: async ({ store, catalogue }, input): Promise<Statistics> => ({
    ...(await catalogue.read(input.public, statisticsOf)),
    ...(!input.public && (await missingIn(store, (use) => catalogue.read(false, use)))),
  }),
});
