// Stops listing a doubt of the check-up, and changes nothing else.

import * as z from 'zod';
import { idsToDismiss } from '../../../catalogue/check-up/check-up.ts';
import { portable } from '../../../catalogue/portable.ts';
import { dismiss, readDismissals } from '../../../pipeline/store/edits/dismissals.ts';
import { defineTask } from '../task.ts';

export const dismissDoubt = defineTask({
  input: z.strictObject({
    id: z.string(),
    similar: z.boolean().default(false),
    allWordings: z.boolean().default(false),
  }),
  async run({ store, catalogue }, { id, similar, allWordings }) {
    const ids = await catalogue.read(false, portable(idsToDismiss, id, similar, allWordings));
    const earlier = await readDismissals(store);
    for (const each of ids) await dismiss(store, each);
    return { dismissed: id, undo: { dismissed: ids.filter((each) => !earlier.has(each)) } };
  },
});
