// Makes all workers read the scans of one import with the same engine: PP-OCR if all of them have its models.
import type { Redis } from 'ioredis';
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { openHeartbeat } from './heartbeat.ts';
import type { JobData } from './jobs.ts';
import { queueLimits } from './limits.ts';
import { queueAnswer } from './redis.ts';

export interface BatchEngines {
  /** The heartbeat of a worker that runs OCR. `own` is the best engine that it has. */
  announce(own: AutoEngine): Promise<void>;
  /** Ends this worker's announcements. */
  leave(): Promise<void>;
  /** Whether a worker with the models is alive, or may be about to start or restart. */
  expectsModels(): Promise<boolean>;
  /** Undefined before the import's first page of OCR. */
  of(job: JobData): Promise<AutoEngine | undefined>;
  /** The first worker to ask decides. */
  decide(job: JobData, own: AutoEngine): Promise<AutoEngine | undefined>;
}

/** How long the choice outlasts the import's last page of OCR: over a weekend without workers. */
const lifetimeSeconds = 4 * 24 * 3600;

export function openBatchEngines(redis: Redis, prefix: string): BatchEngines {
  const withoutModels = openHeartbeat(redis, `${prefix}:without-models`);
  const withModelsKey = `${prefix}:with-models`;
  const { modelsWaitMilliseconds } = queueLimits;
  const opened = performance.now();
  const keyOf = ({ batch, id }: JobData): string => `${prefix}:engine:${batch ?? id}`;
  const of: BatchEngines['of'] = async (job) => {
    const engine = job.ocrEngine ?? (await redis.get(keyOf(job)));
    return engine === 'paddle' || engine === 'tesseract.js' ? engine : undefined;
  };
  return {
    async announce(own) {
      if (own !== 'paddle') return withoutModels.send();
      await queueAnswer(redis, 'Writing to the queue', () => redis.set(withModelsKey, 1, 'PX', modelsWaitMilliseconds));
    },
    leave: withoutModels.stop,
    expectsModels: async () =>
      performance.now() - opened < modelsWaitMilliseconds || (await redis.exists(withModelsKey)) === 1,
    of,
    async decide(job, own) {
      const engine = own === 'paddle' && (await withoutModels.count()) === 0 ? own : 'tesseract.js';
      await redis.set(keyOf(job), engine, 'EX', lifetimeSeconds, 'NX');
      await redis.expire(keyOf(job), lifetimeSeconds);
      return of(job);
    },
  };
}
