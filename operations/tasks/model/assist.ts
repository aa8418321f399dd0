// Has a language model read stored documents, now or through the queue.
import * as z from 'zod';
import { choiceOf, planOf, withReads } from '#assist/endpoint/settings.ts';
import { addJob, newGroup } from '#assist/runs/jobs.ts';
import type { AssistReport } from '#assist/runs/report.ts';
import type { Steps } from '#assist/runs/run.ts';
import { documentsIn, selectDocuments } from '#assist/runs/selection.ts';
import { meetingsWithLargestSums } from '#catalogue/browse/largest-sums.ts';
import { documentsWhere } from '#exports/selection/where.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { type ModelHooks, runModel } from '#operations/runs/model.ts';
import { jobsOption, modelOptions } from '#operations/runs/options.ts';
import { demandRedis } from '#pipeline/system/config/services.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { modelChoice } from '#schemas/assist/model-choice.ts';
import { type Call, defineTask } from '../task.ts';

// What the tasks for a language model share: which documents they take, and the workers that apply the answers.

export const documentChoice = z.strictObject({
  /** An SQL condition, as in `reextract`. */
  where: z.string().optional(),
  /** The meetings with the largest unchecked sums. */
  largestSums: z.boolean().optional(),
  /** Every document that is not reviewed. */
  all: z.boolean().optional(),
});

type DocumentChoice = z.output<typeof documentChoice>;

/** A selection says what the model is to read. */
export const impliedReads = ({ where, all, largestSums }: DocumentChoice): 'all' | undefined =>
  all || largestSums || where !== undefined ? 'all' : undefined;

/** Null for the whole store. */
export async function chosenDocuments(
  { catalogue }: TaskContext,
  { where, largestSums }: DocumentChoice,
  signal: AbortSignal,
): Promise<Set<string> | null> {
  if (largestSums) return new Set(await catalogue.read(false, (db) => meetingsWithLargestSums(db)));
  return where === undefined ? null : new Set(await documentsWhere(await catalogue.currentFile(false), where, signal));
}

export const stepsOf = ({ store, jobs, rebuilder }: TaskContext, call: Call<ModelHooks>): Steps => ({
  ...call,
  store,
  jobs,
  rebuilder,
});

/**
 * Lets a language model read stored documents, estimates what that costs, or writes its requests into a batch file.
 */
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

// Queues stored documents for the workers that serve a language model.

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
