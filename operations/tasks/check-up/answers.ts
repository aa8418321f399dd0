// Answers to the doubts of the check-up.
import * as z from 'zod';
import { dismissalsOf, findDoubt } from '#catalogue/check-up/check-up.ts';
import { undo } from '#catalogue/check-up/schema.ts';
import { payeeSettlement, saveSettlement, settlementOf } from '#catalogue/check-up/settlement.ts';
import { undoSettlement } from '#catalogue/check-up/undo.ts';
import { portable } from '#catalogue/portable.ts';
import { localAuthor } from '#pipeline/jobs/review/corrections/local.ts';
import { undoDismissal } from '#pipeline/store/edits/dismissals.ts';
import { defineTask } from '../task.ts';

/** Settles a doubt of the check-up, and returns the edits, dates and kind that were saved for it. */
export const settleDoubt = defineTask({
  input: z.strictObject({
    id: z.string(),
    answer: z.string().optional(),
    document: z.string().optional(),
    author: z.string().optional(),
  }),
  async run({ store, catalogue, rebuilder, protectAll }, { id, answer, document, author }) {
    const settlement =
      (await catalogue.read(false, (db) => payeeSettlement(db, id))) ??
      (await catalogue.read(
        false,
        portable(settlementOf, await catalogue.read(false, portable(findDoubt, id)), answer, document),
      ));
    const undo = await saveSettlement(settlement, { store, rebuilder, author: localAuthor(author) });
    await catalogue.linksEdited();
    if (undo.edits?.some(({ subject }) => subject === 'copy')) await protectAll(null);
    return { ...settlement, undo };
  },
});

/** Takes back an answer to a doubt of the check-up, or its dismissal. */
export const undoAnswer = defineTask({
  input: undo.extend({ author: z.string().optional() }),
  async run({ store, catalogue, rebuilder, protectAll }, { author, dismissed, ...saved }) {
    const ids = dismissed ? await catalogue.read(false, (db) => dismissalsOf(db, dismissed)) : [];
    for (const id of ids) await undoDismissal(store, id);
    await undoSettlement(saved, { store, rebuilder, author: localAuthor(author) });
    await catalogue.linksEdited();
    if (saved.edits?.some(({ subject }) => subject === 'copy')) await protectAll(null);
  },
});
