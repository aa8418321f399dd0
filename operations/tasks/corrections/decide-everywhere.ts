// Decides disputes of one document in every meeting that has them, as one batch of look-alikes. Repeating it resumes.

import { lookAlikesOf } from '../../../catalogue/look-alikes/offers.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { correctLookAlikes, newBatchId } from '../look-alikes/batches.ts';
import { defineTask } from '../task.ts';
import { correct } from './correct.ts';

export const decideEverywhere = defineTask({
  input: correct.input,
  async run(context, { id, edits, revision, author }) {
    const own = await findCorrections(context.store, id);
    if (revision !== undefined && revision !== own.revision)
      throw new MinutebookError('conflict', 'The document has changed since that revision.');
    const chosen = edits.flatMap((edit) => {
      if (edit.op !== 'decide') return [];
      const dispute = own.record.disputes?.find(({ id }) => id === edit.dispute);
      if (dispute) return { dispute, reading: edit.reading };
      throw new MinutebookError(
        'bad_args',
        `The record has no dispute ${JSON.stringify(edit.dispute)}. \`minutebook corrections disputes ID\` lists them.`,
      );
    });
    const lookAlikes = await context.catalogue.read(false, (db) => {
      const examples = chosen.map(({ dispute: { id, role }, reading }) => {
        const recurrence = String(
          db.prepare('SELECT recurrence FROM disputes WHERE id = ?').get(`${own.id}.${id}`)?.recurrence,
        );
        return { document: own.id, role, op: reading, recurrence, text: '', title: null, before: {}, values: {} };
      });
      return lookAlikesOf(db, new Map(), examples);
    });
    const batch = newBatchId();
    const result = await correctLookAlikes(context, { batch: { id: batch }, author: localAuthor(author), lookAlikes });
    const failed = result.failed.map((each) => each.document);
    const decided = [...new Set(lookAlikes.map((each) => each.document))]
      .filter((each) => !failed.includes(each))
      .sort();
    return { ...result, batch, decided };
  },
});
