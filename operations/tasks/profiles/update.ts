// Updates the records of the documents that a changed profile applies to.
import { rebuildAll } from '../../../learning/store/rebuild.ts';
import type { FailedDocument } from '../../../schemas/learning/teaching.ts';
import type { TaskContext } from '../../archive/context.ts';
import type { ProgressHooks } from '../progress.ts';
import type { Call } from '../task.ts';

export interface Updated {
  readonly updated: number;
  readonly failures: FailedDocument[];
}

/** Null if it was interrupted. The profile stays stored. */
export async function updateDocuments(
  { rebuilder, jobs }: TaskContext,
  ids: readonly string[],
  { signal, startProgress }: Call<ProgressHooks>,
): Promise<Updated | null> {
  const progress = startProgress?.(ids.length);
  try {
    const failures = await rebuildAll(rebuilder, ids, { jobs, signal, onProgress: () => progress?.add() });
    return { updated: ids.length - failures.length, failures };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    progress?.end();
  }
}
