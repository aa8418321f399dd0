// Takes back an answer to a doubt of the check-up, or its dismissal.

import * as z from 'zod';
import { dismissalsOf } from '../../../catalogue/check-up/check-up.ts';
import { undo } from '../../../catalogue/check-up/schema.ts';
import { undoSettlement } from '../../../catalogue/check-up/undo.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { undoDismissal } from '../../../pipeline/store/edits/dismissals.ts';
import { defineTask } from '../task.ts';

export const undoAnswer = defineTask({
  input: undo.extend({ author: z.string().optional() }),
  async run({ store, catalogue, rebuilder }, { author, dismissed, ...saved }) {
    const ids = dismissed ? await catalogue.read(false, (db) => dismissalsOf(db, dismissed)) : [];
    for (const id of ids) await undoDismissal(store, id);
    await undoSettlement(saved, { store, rebuilder, author: localAuthor(author) });
    await catalogue.linksEdited();
  },
});
