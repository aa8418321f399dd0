// Lists the documents whose last attempt failed, and the files that were rejected before they became documents.
import * as z from 'zod';
import { rejectedFiles } from '../../../pipeline/intake/files/rejected.ts';
import { currentFailures } from '../../../pipeline/store/records/status.ts';
import { defineTask } from '../task.ts';

export const failures = defineTask({
  input: z.strictObject({ onlyRejected: z.boolean().default(false) }),
  run: async ({ store }, { onlyRejected }) => ({
    failures: onlyRejected ? [] : await Array.fromAsync(currentFailures(store)),
    rejected: await rejectedFiles(store),
  }),
});
