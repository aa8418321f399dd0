// What the tasks for a language model share: which documents they take, and the workers that apply the answers.
import * as z from 'zod';
import type { Steps } from '../../../assist/runs/run.ts';
import { documentsWhere } from '../../../exports/selection/where.ts';
import type { TaskContext } from '../../archive/context.ts';
import type { ModelHooks } from '../../runs/model.ts';
import type { Call } from '../task.ts';

export const documentChoice = z.strictObject({
  /** An SQL condition, as in `reextract`. */
  where: z.string().optional(),
  /** Every document that is not reviewed. */
  all: z.boolean().optional(),
});

export async function chosenDocuments(
  { catalogue }: TaskContext,
  { where, all }: z.output<typeof documentChoice>,
  signal: AbortSignal,
): Promise<{ ids: Set<string> | null; byDefault: 'all' | 'doubtful' }> {
  if (where === undefined) return { ids: null, byDefault: all ? 'all' : 'doubtful' };
  return { ids: new Set(await documentsWhere(await catalogue.currentFile(false), where, signal)), byDefault: 'all' };
}

export const stepsOf = ({ store, jobs, rebuilder }: TaskContext, call: Call<ModelHooks>): Steps => ({
  ...call,
  store,
  jobs,
  rebuilder,
});
