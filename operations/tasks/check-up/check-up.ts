// Says what was understood of the archive, and lists the doubts with the widest effect.

import * as z from 'zod';
import { checkUpOfStore, doubtsOfStore } from '../../../catalogue/check-up/check-up.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import { defineTask } from '../task.ts';

export const checkUp = defineTask({
  input: z.strictObject({
    all: z.boolean().default(false).describe('every doubt, also the dismissed ones'),
    organization: organizationFilter,
    lookAlikes: z.boolean().default(true).describe('also count the places that earlier corrections fit'),
  }),
  run: ({ store, catalogue }, { all, organization, lookAlikes }) =>
    (lookAlikes ? checkUpOfStore : doubtsOfStore)(store, (use) => catalogue.read(false, use), all, organization),
});
