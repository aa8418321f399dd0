// Finds the edit of bodies, people or other links that an undo would revert.

import * as z from 'zod';
import { latestEdit } from '../../../catalogue/links/edits/undo.ts';
import { defineTask } from '../task.ts';
import { linkSubject } from './saving.ts';

export const latestLinkEdit = defineTask({
  input: z.strictObject({ subject: linkSubject }),
  run: async ({ store }, { subject }) => ({ latest: (await latestEdit(store, subject)) ?? null }),
});
