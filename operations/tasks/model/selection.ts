// What the tasks for a language model share: which documents they take, and the workers that apply the answers.
import * as z from 'zod';
import type { Steps } from '../../../assist/runs/run.ts';
import { meetingsWithLargestSums } from '../../../catalogue/browse/largest-sums.ts';
import { documentsWhere } from '../../../exports/selection/where.ts';
import type { TaskContext } from '../../archive/context.ts';
import type { ModelHooks } from '../../runs/model.ts';
import type { Call } from '../task.ts';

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
