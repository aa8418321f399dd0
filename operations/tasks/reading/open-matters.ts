// The postponed and referred matters of which no later mention was found.
import * as z from 'zod';
import { listOpenMatters, openMattersQuery } from '../../../catalogue/browse/open-matters.ts';
import { defineQuery } from '../task.ts';

export const openMatters = defineQuery(
  openMattersQuery.extend({
    limit: z
      .int()
      .min(1)
      .default(Number.MAX_SAFE_INTEGER - 1),
  }),
  listOpenMatters,
);
