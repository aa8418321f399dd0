// Counts workers by their heartbeats, because hosted Redis services often forbid CLIENT LIST.
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';
import { queueLimits } from './limits.ts';
import { queueAnswer } from './redis.ts';

export interface Heartbeat {
  /** Marks this process as a live worker. */
  send(): Promise<void>;
  stop(): Promise<void>;
  count(): Promise<number>;
}

/** A worker that has missed three heartbeats no longer counts. */
const lifetimeSeconds = (3 * queueLimits.heartbeatMilliseconds) / 1000;

/** Workers are a sorted set, scored by their expiry on the server's clock. */
export function openHeartbeat(redis: Redis, prefix: string): Heartbeat {
  const key = `${prefix}:workers`;
  const worker = randomUUID();
  const now = async (): Promise<number> => Number((await redis.time())[0]);
  return {
    send: () =>
      queueAnswer(redis, 'Writing to the queue', async () => {
        const time = await now();
        await redis.zadd(key, time + lifetimeSeconds, worker);
        await Promise.all([redis.zremrangebyscore(key, 0, time), redis.expire(key, lifetimeSeconds)]);
      }),
    async stop() {
      // If this fails, the entry expires.
      await queueAnswer(redis, 'Leaving the queue', () => redis.zrem(key, worker)).catch(() => undefined);
    },
    count: () => queueAnswer(redis, 'Counting workers', async () => redis.zcount(key, await now(), '+inf')),
  };
}
