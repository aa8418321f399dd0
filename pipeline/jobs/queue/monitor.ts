// Observes the queues of a store across all option sets, each of which has queues of its own.
import { prefixOf, type QueueName } from './jobs.ts';
import { openQueues, type QueueDepth, type Queues } from './queues.ts';
import { connectRedis, queueAnswer } from './redis.ts';
import { openWatch, type Watch, type WatchEvent } from './watch.ts';

export interface MonitorAddress {
  readonly redis: URL;
  /** From `queuePlaceOf`. */
  readonly place: string;
  /** Jobs of other pipeline versions are ignored: after an upgrade, no worker will take them. */
  readonly pipelineVersion: string;
}

export interface QueueTotals {
  readonly depth: Readonly<Record<QueueName, QueueDepth>>;
  readonly workers: number;
}

export interface Monitor {
  /** Also picks up queues that were created since the last call. */
  totals(): Promise<QueueTotals>;
  close(): Promise<void>;
}

/** Keys per SCAN call: few round trips, and none that blocks Redis for long. */
const scanCount = 5_000;

/** BullMQ keeps one such key per queue. */
const metaSuffix = ':read:meta';

export function openMonitor(
  { redis, place, pipelineVersion }: MonitorAddress,
  listener: (event: WatchEvent) => void,
): Monitor {
  const connection = connectRedis(redis, { patient: false });
  const byVersion = new Map<string, Queues>();
  const watches: Watch[] = [];
  const discover = async (): Promise<void> => {
    const match = `${prefixOf(place, pipelineVersion)}-*${metaSuffix}`;
    const pages: string[][] = await queueAnswer(connection, 'Listing the queues', () =>
      connection.scanStream({ match, count: scanCount }).toArray(),
    );
    for (const key of pages.flat()) {
      const version = key.slice(prefixOf(place, '').length, -metaSuffix.length);
      if (byVersion.has(version)) continue;
      byVersion.set(version, openQueues({ redis, place, version, patient: false }));
      watches.push(openWatch({ redis, place, version }, listener));
    }
  };
  return {
    async totals() {
      await discover();
      return totalsOf([...byVersion.values()]);
    },
    async close() {
      for (const watch of watches) watch.close();
      await Promise.all(byVersion.values().map((queues) => queues.close()));
      connection.disconnect();
    },
  };
}

async function totalsOf(all: readonly Queues[]): Promise<QueueTotals> {
  const depths = await Promise.all(all.map((queues) => queues.depth()));
  const workers = await Promise.all(all.map((queues) => queues.workers()));
  const total = (name: QueueName): QueueDepth => {
    const count = (state: keyof QueueDepth): number => depths.reduce((sum, depth) => sum + depth[name][state], 0);
    return { waiting: count('waiting'), active: count('active'), delayed: count('delayed') };
  };
  return {
    depth: { read: total('read'), ocr: total('ocr'), extract: total('extract'), emit: total('emit') },
    workers: workers.reduce((sum, count) => sum + count, 0),
  };
}
