// Settles a doubt of the check-up, and returns the edits, dates and kind that were saved for it.

import * as z from 'zod';
import { findDoubt } from '../../../catalogue/check-up/check-up.ts';
import { payeeSettlement, saveSettlement, settlementOf } from '../../../catalogue/check-up/settlement.ts';
import { portable } from '../../../catalogue/portable.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { defineTask } from '../task.ts';

export const settleDoubt = defineTask({
  input: z.strictObject({ id: z.string(), answer: z.string().optional(), author: z.string().optional() }),
  async run({ store, catalogue, rebuilder }, { id, answer, author }) {
    const settlement =
      (await catalogue.read(false, (db) => payeeSettlement(db, id))) ??
      (await catalogue.read(
        false,
        portable(settlementOf, await catalogue.read(false, portable(findDoubt, id)), answer),
      ));
    const undo = await saveSettlement(settlement, { store, rebuilder, author: localAuthor(author) });
    await catalogue.linksEdited();
    return { ...settlement, undo };
  },
});
