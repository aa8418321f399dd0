// Coordinates the nodes of a cluster that use the language model: one request rate, and one node on the stored jobs.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { prefixOf, queuePlaceOf } from '#pipeline/jobs/queue/jobs.ts';
import { connectRedis, queueAnswer } from '#pipeline/jobs/queue/redis.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

export interface Coordination {
  /** Runs `work` unless another node holds the lock. Its signal aborts if the lock is lost. */
  exclusively(work: (lost: AbortSignal) => Promise<void>): Promise<void>;
  /** Resolves when the rate allows the next request. */
  awaitTurn(requestsPerMinute: number, signal: AbortSignal): Promise<void>;
  close(): void;
}

const expireIfOwn = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('PEXPIRE', KEYS[1], ARGV[2])";
/** Milliseconds between two attempts to get a turn. */
const turnInterval = 50;
/** Losing the lock cancels paid requests, so it outlasts a busy event loop and a failover. */
const lockMilliseconds = 60_000;

export function openCoordination(url: URL, store: Store): Coordination {
  const redis = connectRedis(url, { patient: false });
  const token = randomUUID();
  let prefix: string | undefined;
  const take = async (name: string, milliseconds: number): Promise<string | null> => {
    prefix ??= prefixOf(await queuePlaceOf(store), 'assist-1');
    return queueAnswer(redis, 'Taking turns', () => redis.set(`${prefix}:${name}`, token, 'PX', milliseconds, 'NX'));
  };
  const expire = (milliseconds: number): Promise<unknown> =>
    redis.eval(expireIfOwn, 1, `${prefix}:lock`, token, milliseconds).catch(() => 'unknown');
  return {
    async exclusively(work) {
      if (!(await take('lock', lockMilliseconds))) return;
      const lost = new AbortController();
      using _renewal = setInterval(async () => (await expire(lockMilliseconds)) || lost.abort(), lockMilliseconds / 4);
      await work(lost.signal).finally(() => expire(0));
    },
    async awaitTurn(requestsPerMinute, signal) {
      while (!(await take('turn', Math.ceil(60_000 / requestsPerMinute)))) await sleep(turnInterval, null, { signal });
    },
    close: () => redis.disconnect(),
  };
}
