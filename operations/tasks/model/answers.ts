// Stores and reverts the answers of a language model.
import * as z from 'zod';
import { costOf, noUsage } from '#assist/endpoint/budget.ts';
import { choiceOf } from '#assist/endpoint/settings.ts';
import { revertDocument } from '#assist/reading/assist.ts';
import { readResponses } from '#assist/reading/batch-files.ts';
import { type AssistReport, emptyReport, maxListed } from '#assist/runs/report.ts';
import { learn, learnsProfiles, runStep, updateRecords } from '#assist/runs/run.ts';
import { openWork, selectDocuments } from '#assist/runs/selection.ts';
import { openModelTeaching } from '#learning/store/from-model.ts';
import type { ModelHooks } from '#operations/runs/model.ts';
import { modelChoice } from '#schemas/assist/model-choice.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { chosenDocuments, documentChoice, stepsOf } from './assist.ts';

/** Applies the results of a batch of requests. The files decide the documents. */
export const applyResponses = defineTask({
  input: z.strictObject({ ...modelChoice.shape, paths: z.array(z.string()).readonly() }),
  async run(context, options, call: Call<ModelHooks>): Promise<{ report: AssistReport; warnings: Warning[] }> {
    const { store, rebuilder } = context;
    const choice = choiceOf(options);
    const report = emptyReport('responses', noUsage());
    const warnings: Warning[] = [];
    const { documents, assist } = await readResponses(options.paths, store, report.usage, (message) => {
      if (report.skippedLines++ < maxListed) warnings.push({ code: 'skipped_line', message });
    });
    context.warn(warnings);
    const steps = stepsOf(context, call);
    await runStep(documents, steps, report, (id) => assist(id, rebuilder));
    if (learnsProfiles(choice)) await learn(openModelTeaching(store, null, call.signal), steps, report);
    const ids = new Set(documents);
    const cost = costOf(report.usage, choice.price);
    return { report: { ...report, ...(await openWork(store, ids, ids)), selected: ids.size, cost }, warnings };
  },
});

/** Takes a language model's answers out of the records. For the whole store, also the profiles that they taught. */
export const revertAnswers = defineTask({
  input: documentChoice,
  async run(context, options, call: Call<ModelHooks>): Promise<AssistReport> {
    const { store, rebuilder } = context;
    const ids = await chosenDocuments(context, options, call.signal);
    const selected = await selectDocuments(store, { ids, filter: 'assisted' });
    const report = emptyReport('revert', noUsage());
    const steps = stepsOf(context, call);
    await runStep(selected, steps, report, (id) => revertDocument(id, store, rebuilder));
    if (ids === null && report.stop === null)
      await updateRecords(await openModelTeaching(store, null, call.signal).forget(0), steps, report);
    return { ...report, selected: selected.length };
  },
});
