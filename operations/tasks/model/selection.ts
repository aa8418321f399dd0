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

type DocumentChoice = z.output<typeof documentChoice>;

/** A selection says what the model is to read. */
export const impliedReads = ({ where, all }: DocumentChoice): 'all' | undefined =>
  all || where !== undefined ? 'all' : undefined;

/** Null for the whole store. */
export async function chosenDocuments(
  { catalogue }: TaskContext,
  { where }: DocumentChoice,
  signal: AbortSignal,
): Promise<Set<string> | null> {
  return where === undefined ? null : new Set(await documentsWhere(await catalogue.currentFile(false), where, signal));
}

export const stepsOf = ({ store, jobs, rebuilder }: TaskContext, call: Call<ModelHooks>): Steps => ({
  ...call,
  store,
  jobs,
  rebuilder,
});
