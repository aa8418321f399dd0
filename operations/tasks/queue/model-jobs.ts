// Counts the jobs that wait for the language model, and waits for them.
import { setTimeout as sleep } from 'node:timers/promises';
import { costOf, type Usage } from '#assist/endpoint/budget.ts';
import { countJobs, isMarked, type JobCounts, type JobGroup, usageOf } from '#assist/runs/jobs.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

export interface GroupStatus extends JobCounts {
  readonly hasFailures?: boolean;
  readonly usage?: Usage;
  readonly cost?: number | undefined;
}

/** Seconds between two looks into the store, and between two reports of progress. */
const intervals = { look: 1, line: 10 } as const;

/** With a signal, it waits until no job of the group is waiting, or the signal aborts. */
export async function groupStatus(
  store: Store,
  { id, choice }: JobGroup,
  signal?: AbortSignal,
  onWaiting?: (status: GroupStatus) => void,
): Promise<GroupStatus> {
  for (let seconds = intervals.look; ; seconds += intervals.look) {
    const [counts, usage] = [await countJobs(store, id), await usageOf(store, id)];
    const cost = costOf(usage, choice.price);
    if (counts.waiting === 0 || !signal || signal.aborted)
      return { ...counts, usage, cost, hasFailures: await isMarked(store, id, 'failed') };
    if (seconds % intervals.line === 0) onWaiting?.({ ...counts, usage, cost });
    await sleep(intervals.look * 1000, null, { signal }).catch(() => undefined);
  }
}
