// Opens the workers of a run on this machine, and shares them between runs.
import os from 'node:os';
import PQueue from 'p-queue';
import { type ModelsOffer, withOneEngine } from '#pipeline/jobs/workers/engine-offer.ts';
import { openOverlappingPool } from '#pipeline/jobs/workers/overlapping-pool.ts';
import { openWorkerPool, type WorkerPool } from '#pipeline/jobs/workers/pool.ts';
import type { WorkerSettings } from '#pipeline/jobs/workers/worker-process.ts';
import { sortedJson } from '#pipeline/system/config/build.ts';
import { type Configuration, defaultConfiguration } from '#pipeline/system/config/configuration.ts';

interface LocalOptions {
  readonly configuration: Configuration;
  readonly settings: Omit<WorkerSettings, 'configuration' | 'ocrProcesses'>;
  readonly offerModels?: ModelsOffer | undefined;
  readonly jobs: number;
  readonly signal: AbortSignal;
}

export function openLocalPool({ jobs, signal, offerModels, ...options }: LocalOptions): WorkerPool {
  const size = Math.max(1, jobs);
  const ocrProcesses = Math.max(1, Math.floor(os.availableParallelism() / size));
  return poolsByOptions(options.configuration, (configuration) => {
    const openPool = mayOverlap(configuration, size) ? openOverlappingPool : openWorkerPool;
    const workers = openPool({ size, settings: { ...options.settings, configuration, ocrProcesses }, signal });
    return { ...workers, run: withOneEngine(workers.run, configuration, offerModels) };
  });
}

/** However many runs use it, and with whatever options, it reads no more documents at once than one run. */
export function openSharedPool(store: string, jobs: number, signal: AbortSignal): WorkerPool {
  const pool = openLocalPool({ configuration: defaultConfiguration, settings: { store }, jobs, signal });
  const turns = new PQueue({ concurrency: pool.size });
  return { ...pool, run: (task) => turns.add(() => pool.run(task)) };
}

/** A shared pool as one run sees it. */
export const borrowed = ({ size, run }: WorkerPool, usual: Configuration): WorkerPool => ({
  size,
  run: (task) => run({ ...task, configuration: task.configuration ?? usual }),
  close: async () => undefined,
});

/** A worker has one set of options, so the files with other options than the run's get workers of their own. */
function poolsByOptions(usual: Configuration, open: (configuration: Configuration) => WorkerPool): WorkerPool {
  const first = open(usual);
  const pools = new Map([[sortedJson(usual), first]]);
  return {
    size: first.size,
    run({ configuration = usual, ...task }) {
      const key = sortedJson(configuration);
      const pool = pools.getOrInsertComputed(key, () => open(configuration));
      return pool.run(task);
    },
    async close() {
      await Promise.all([...pools.values()].map((pool) => pool.close()));
    },
  };
}

/** Overlapping needs spare cores. Other limits may be too tight for it. */
function mayOverlap({ limits, ocrLimits, workerLimits }: Configuration, workers: number): boolean {
  const hasDefaultLimits = Object.keys({ ...limits, ...ocrLimits, ...workerLimits }).length === 0;
  return os.availableParallelism() >= 2 * workers && hasDefaultLimits;
}
