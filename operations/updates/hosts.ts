// Goes through the sources of several hosts at once, and shows their progress as one.
import PQueue from 'p-queue';
import { isSource, type Place } from '#schemas/updates.ts';
import type { RunHooks } from '../runs/run.ts';
import { isFrom } from './sources.ts';

const hostsAtOnce = 8;

/** Folders and buckets count as one host. */
export const hostOf = ({ kind, place }: Place): string => (kind === 'address' ? new URL(place).host : '');

/** Without subfolders, which are listed with the source around them. */
export function sourcesInOrder(places: readonly Place[]): Place[] {
  // A source inside another goes first, so that its own finding aid and model decide about its files.
  const depthOf = ({ place }: Place): number =>
    places.filter((each) => isSource(each) && each.kind !== 'address' && each.place !== place && isFrom(each, place))
      .length;
  return places
    .filter((each) => isSource(each) && each.kind !== 'subfolder')
    .sort((one, other) => depthOf(other) - depthOf(one));
}

/** The sources of one host go one after another. The results are in the given order. Rejects only when all have ended. */
export async function mapByHost<Result>(
  sources: readonly Place[],
  work: (source: Place) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const hosts = new PQueue({ concurrency: hostsAtOnce });
  const ends = await Promise.allSettled(
    Array.from(Map.groupBy(sources, hostOf).values(), (own) =>
      hosts.add(async () => {
        for (const source of own) results[sources.indexOf(source)] = await work(source);
      }),
    ),
  );
  for (const end of ends) if (end.status === 'rejected') throw end.reason;
  return results;
}

export type ProgressHooks = Pick<RunHooks, 'onStart' | 'onOutcome' | 'onLeftOut' | 'onProcessed'>;

/** When a run joins others, the count starts again with all that is left. */
export function joinedProgress(hooks: ProgressHooks): ProgressHooks {
  let [running, left] = [0, 0];
  return {
    onStart(total) {
      if (running++ > 0) hooks.onProcessed?.();
      left = Math.max(0, left) + total;
      hooks.onStart?.(left);
    },
    onOutcome(...outcome) {
      left -= 1;
      return hooks.onOutcome?.(...outcome);
    },
    onLeftOut(...file) {
      left -= 1;
      return hooks.onLeftOut?.(...file);
    },
    onProcessed() {
      if (--running > 0) return;
      left = 0;
      hooks.onProcessed?.();
    },
  };
}
