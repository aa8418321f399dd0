// Says whether the catalogue is ready, and how far an update is.

import * as z from 'zod';
import { defineTask, publicFlag } from '../task.ts';

export const catalogueStatus = defineTask({
  input: z.strictObject({ public: publicFlag }),
  run: ({ catalogue }, input) => catalogue.status(input.public),
});
