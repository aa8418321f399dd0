// Makes all workers read the scans of one import with the same engine: PP-OCR if all of them have its models.
import type { Redis } from 'ioredis';
import type { AutoEngine } from '../config/ocr-models/engine-choice.ts';
import { type Heartbeat, openHeartbeat } from './heartbeat.ts';
import type { JobData } from './jobs.ts';

export interface BatchEngines {
  /** Of the workers that run OCR, but not with PP-OCR. */
  readonly withoutModels: Heartbeat;
  /** Undefined before the import's first page of OCR. */
  of(job: JobData): Promise<AutoEngine | undefined>;
  /** The first worker to ask decides. `own` is the best engine that it has. */
  decide(job: JobData, own: AutoEngine): Promise<AutoEngine | undefined>;
}

/** How long the choice outlasts the import's last page of OCR: over a weekend without workers. */
const lifetimeSeconds = 4 * 24 * 3600;

export function openBatchEngines(redis: Redis, prefix: string): BatchEngines {
  const withoutModels = openHeartbeat(redis, `${prefix}:without-models`);
  const keyOf = ({ batch, id }: JobData): string => `${prefix}:engine:${batch ?? id}`;
  const of: BatchEngines['of'] = async (job) => {
    const engine = job.ocrEngine ?? (await redis.get(keyOf(job)));
    return engine === 'paddle' || engine === 'tesseract.js' ? engine : undefined;
  };
  return {
    withoutModels,
    of,
    async decide(job, own) {
      const engine = own === 'paddle' && (await withoutModels.count()) === 0 ? own : 'tesseract.js';
      await redis.set(keyOf(job), engine, 'EX', lifetimeSeconds, 'NX');
      await redis.expire(keyOf(job), lifetimeSeconds);
      return of(job);
    },
  };
}
