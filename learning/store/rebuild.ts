// Rebuilds the documents of a profile that was added or rolled back.
import PQueue from 'p-queue';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import type { FailedDocument } from '#schemas/learning/teaching.ts';
import type { OnProgress } from './learner.ts';

interface RebuildOptions {
  readonly jobs: number;
  readonly signal: AbortSignal;
  readonly onProgress: OnProgress;
}

/** A document that fails keeps its record, and the others go on. Rejects when the signal aborts. */
export async function rebuildAll(
  rebuilder: Pick<Rebuilder, 'rebuild'>,
  ids: readonly string[],
  { jobs, signal, onProgress }: RebuildOptions,
): Promise<FailedDocument[]> {
  const failures: FailedDocument[] = [];
  let done = 0;
  await new PQueue({ concurrency: jobs }).addAll(
    ids.map((id) => async () => {
      if (signal.aborted) return;
      await rebuilder
        .rebuild(id)
        .catch((error: unknown) => failures.push({ id, message: faultOf(error, 'learn').message }));
      onProgress({ done: ++done, total: ids.length });
    }),
  );
  signal.throwIfAborted();
  return failures;
}
