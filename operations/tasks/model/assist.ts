// Lets a language model read stored documents, estimates what that costs, or writes its requests into a batch file.
import * as z from 'zod';
import { planOf } from '../../../assist/endpoint/settings.ts';
import type { AssistReport } from '../../../assist/runs/report.ts';
import { type ModelHooks, runModel } from '../../runs/model.ts';
import { jobsOption, modelOptions } from '../../runs/options.ts';
import { type Call, defineTask } from '../task.ts';
import { chosenDocuments, documentChoice, impliedReads } from './selection.ts';

export const assist = defineTask({
  input: modelOptions.extend({
    ...documentChoice.shape,
    requests: z.string().optional(),
    askAgain: z.boolean().optional(),
    jobs: jobsOption,
  }),
  async run(context, options, { signal, ...hooks }: Call<ModelHooks>): Promise<AssistReport> {
    const { store, address, catalogue } = context;
    // A condition alone would also send the documents that were never asked about.
    const plan = planOf(options, options.askAgain && !options.all ? 'doubtful' : impliedReads(options));
    const ids = await chosenDocuments(context, options, signal);
    const run = { store, address, catalogue: catalogue.customFile(), jobs: options.jobs ?? context.jobs, signal };
    return runModel(ids && { ids }, plan, { ...run, askAgain: options.askAgain }, hooks).finally(catalogue.allChanged);
  },
});
