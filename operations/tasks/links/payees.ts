// Merges payees.
import * as z from 'zod';
import { payeeEditFor } from '../../../catalogue/links/edits/payees.ts';
import { defineTask } from '../task.ts';
import { saveLinkEdit, typedName } from './saving.ts';

export const editPayees = defineTask({
  input: z.strictObject({
    action: z.literal('merge'),
    targets: z.array(typedName).min(2).max(100).describe('ids or names; the first keeps its name'),
  }),
  run: (context, { targets }) => saveLinkEdit(context, (db) => payeeEditFor(db, targets)),
});
