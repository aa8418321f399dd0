// Applies the results of a batch of requests. The files decide the documents.
import * as z from 'zod';
import { costOf, noUsage } from '../../../assist/endpoint/budget.ts';
import { choiceOf } from '../../../assist/endpoint/settings.ts';
import { readResponses } from '../../../assist/reading/batch-files.ts';
import { type AssistReport, emptyReport, maxListed } from '../../../assist/runs/report.ts';
import { learn, learnsProfiles, runStep } from '../../../assist/runs/run.ts';
import { openWork } from '../../../assist/runs/selection.ts';
import { openModelTeaching } from '../../../learning/store/from-model.ts';
import { modelChoice } from '../../../schemas/assist/model-choice.ts';
import type { ModelHooks } from '../../runs/model.ts';
import { type Call, defineTask } from '../task.ts';
import type { Warning } from '../warning.ts';
import { stepsOf } from './selection.ts';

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
