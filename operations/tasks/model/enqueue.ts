// Queues stored documents for the workers that serve a language model.
import { choiceOf, withReads } from '../../../assist/endpoint/settings.ts';
import { addJob, newGroup } from '../../../assist/runs/jobs.ts';
import { documentsIn, selectDocuments } from '../../../assist/runs/selection.ts';
import { demandRedis } from '../../../pipeline/config/services.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { modelChoice } from '../../../schemas/assist/model-choice.ts';
import { defineTask } from '../task.ts';
import { chosenDocuments, documentChoice, impliedReads } from './selection.ts';

/** A choice for the whole store makes a job of each file, and the worker selects. Otherwise each document is a job. */
export const enqueueForModel = defineTask({
  input: documentChoice.extend(modelChoice.shape),
  async run(context, options, { signal }): Promise<{ queued: number }> {
    const { store } = context;
    const given = choiceOf(options);
    const choice = withReads(given, impliedReads(options));
    const ids = await chosenDocuments(context, options, signal);
    if (ids && choice.transcribe)
      throw new MinutebookError('bad_args', 'With --where, --enqueue takes no --transcribe. Leave out --enqueue.');
    // The workers need it.
    await demandRedis();
    const isBatch = !ids && Object.keys(given).length > 0;
    const queued = isBatch
      ? [...new Set((await documentsIn(store, null)).values())]
      : await selectDocuments(store, { ids, filter: 'unreviewed' });
    const group = newGroup(isBatch ? 'batch' : 'selected', choice);
    for (const id of queued) await addJob(store, id, group);
    return { queued: queued.length };
  },
});
