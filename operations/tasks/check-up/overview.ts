// Counts documents, and meetings per body and year.

import * as z from 'zod';
import { overviewOf } from '../../../catalogue/browse/overview.ts';
import { portable } from '../../../catalogue/portable.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import { defineTask, publicFlag } from '../task.ts';

export const overview = defineTask({
  input: z.strictObject({ organization: organizationFilter, public: publicFlag }),
  run: ({ catalogue }, input) => catalogue.read(input.public, portable(overviewOf, input.public, input.organization)),
});
