// Works through the documents for the model a few at a time, until the budget, the endpoint or useless answers stop it.
import { setTimeout as sleep } from 'node:timers/promises';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isTransient } from '#pipeline/system/faults.ts';
import type { Usage } from '../endpoint/budget.ts';
import { isEndpointFailure } from '../endpoint/reply.ts';
import type { Assisted } from '../reading/assist.ts';
import { maxUseless, type UselessAnswers } from './useless-answers.ts';

/** After this many in a row, the next documents would fail too. */
const maxEndpointFailures = 3;

/** Milliseconds between two checks for the first usable answer. */
const checkInterval = 50;

export interface AssistRun {
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly usage: Usage;
  readonly useless?: UselessAnswers | undefined;
  /** Whether failures come from a live endpoint, and so can end the run. */
  readonly isLive: boolean;
  assist(id: string): Promise<Assisted>;
  onDocument(result: Assisted): void;
}

export type AssistStop = 'interrupted' | 'budget' | 'endpoint' | null;

/** A document that fails does not end the run. Rejects if the store fails. */
export async function assistEach(ids: readonly string[], run: AssistRun): Promise<AssistStop> {
  let [next, failuresInRow] = [0, 0];
  const errors: unknown[] = [];
  const stop = (): AssistStop => {
    if (run.signal.aborted) return 'interrupted';
    if (run.useless?.areTooMany || (run.isLive && failuresInRow >= maxEndpointFailures)) return 'endpoint';
    return run.usage.budgetReached ? 'budget' : null;
  };
  const work = async (slot: number): Promise<void> => {
    while (next < ids.length && errors.length === 0 && stop() === null) {
      // Until an answer has been usable, only a few documents are paid for at once.
      if (slot >= maxUseless.atFirst && run.useless?.hadUsable === false) {
        await sleep(checkInterval);
        continue;
      }
      const id = ids[next++] ?? '';
      const result = await run.assist(id).catch((error) => failedDocument(id, error));
      if (isEndpointFailure(result.failure)) failuresInRow += 1;
      else if (result.status !== 'withheld' && result.status !== 'unchanged') failuresInRow = 0;
      run.onDocument(result);
    }
  };
  await Promise.all(Array.from({ length: run.jobs }, (_, slot) => work(slot).catch((error) => errors.push(error))));
  if (errors.length > 0 && !run.signal.aborted) throw errors[0];
  return stop();
}

/** Rethrows an error that is not about the document. */
function failedDocument(id: string, error: unknown): Assisted {
  if (!(error instanceof MinutebookError) || isTransient(error.code)) throw error;
  return { id, status: 'failed', message: error.message };
}
