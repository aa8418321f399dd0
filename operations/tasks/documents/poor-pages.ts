// Counts the poorly read pages of the archive.

import * as z from 'zod';
import { countPoorPages } from '../../../catalogue/browse/poor-pages.ts';
import { defineTask } from '../task.ts';

export const poorPages = defineTask({
  input: z.strictObject({}),
  async run({ catalogue }) {
    await catalogue.caughtUp();
    return catalogue.read(false, countPoorPages);
  },
});
