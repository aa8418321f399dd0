// Tells a failure that follows a saved edit from one that lost it, so that nobody makes the edit again.
import { MinutebookError } from '#pipeline/system/errors.ts';

export class FailedAfterSaving extends MinutebookError {
  constructor(cause: MinutebookError) {
    super(cause.code, `The edit is saved, but does not show yet. ${cause.message}`, {
      cause,
      advice: 'Do not repeat the edit. Once the fault is fixed, run minutebook retry.',
    });
  }
}

/** Takes the work that remains once an edit is in the store. */
export function afterSaving<Result>(work: Promise<Result>): Promise<Result> {
  return work.catch((error: unknown) => {
    throw error instanceof MinutebookError && !(error instanceof FailedAfterSaving)
      ? new FailedAfterSaving(error)
      : error;
  });
}
