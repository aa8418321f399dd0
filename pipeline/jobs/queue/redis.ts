// Connects to Redis or Valkey, and checks that the server can hold a queue.
import { isIP } from 'node:net';
import { Redis } from 'ioredis';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { queueLimits } from './limits.ts';
import { describeRedisError, isReplicaError } from './redis-errors.ts';

/** Why a connection is down. Its commands report only that they ran out of retries. */
const connectionErrors = new WeakMap<Redis, Error>();

/** `patient` connections (for workers) wait through an outage. Others fail at once, so that the caller gets a response. */
export function connectRedis(url: URL, { patient }: { patient: boolean }): Redis {
  const hasHostName = isIP(url.hostname) === 0 && !url.hostname.startsWith('[');
  const redis = new Redis(url.href, {
    maxRetriesPerRequest: patient ? null : 1,
    connectTimeout: queueLimits.commandMilliseconds,
    ...(patient ? {} : { commandTimeout: queueLimits.commandMilliseconds }),
    // Hosted services route by SNI, which Node.js does not send by default.
    ...(url.protocol === 'rediss:' && hasHostName && { tls: { servername: url.hostname } }),
    retryStrategy: (times: number) => Math.min(100 * times, 2_000),
    // After a failover the address leads to the new primary. The command is not resent: it may be part of a transaction.
    reconnectOnError: isReplicaError,
  });
  redis.on('error', (error) => connectionErrors.set(redis, error));
  redis.on('ready', () => connectionErrors.delete(redis));
  return redis;
}

/** Rejects with `queue_unavailable` unless the server is a writable primary, not in cluster mode, that evicts no keys. */
export async function demandFitRedis(url: URL): Promise<void> {
  const redis = connectRedis(url, { patient: false });
  const unfit = (reason: string): MinutebookError =>
    new MinutebookError('queue_unavailable', `The queue server at ${url.host} ${reason}.`);
  try {
    const info = await queueAnswer(redis, `Connecting to ${url.host}`, () => redis.info());
    if (/^cluster_enabled:1/m.test(info))
      throw unfit('runs in cluster mode, which is not supported: use a single primary (`cluster-enabled no`)');
    if (!/^maxmemory_policy:noeviction/m.test(info))
      throw unfit(
        'may evict jobs when its memory is full: set `maxmemory-policy noeviction` in its configuration, or now with `redis-cli CONFIG SET maxmemory-policy noeviction`',
      );
    await checkWritable(redis);
  } finally {
    redis.disconnect();
  }
}

/** Writes as the queue does, in a script with keys of different hash slots, and leaves nothing behind. */
export async function checkWritable(redis: Redis): Promise<void> {
  const script = "redis.call('SET', KEYS[1], 1) redis.call('DEL', KEYS[1], KEYS[2])";
  await queueAnswer(redis, 'Writing to the queue', () =>
    redis.eval(script, 2, 'minutebook-probe-1', 'minutebook-probe-2'),
  );
}

/** Runs commands with a timeout. Rejects with `queue_unavailable` and a message that names the cause. */
export async function queueAnswer<Answer>(redis: Redis, what: string, ask: () => Promise<Answer>): Promise<Answer> {
  const timeout = Promise.withResolvers<never>();
  const timer = setTimeout(() => timeout.reject(new Error('Timed out.')), queueLimits.commandMilliseconds).unref();
  try {
    return await Promise.race([ask(), timeout.promise]);
  } catch (error) {
    if (error instanceof MinutebookError) throw error;
    const reason = describeRedisError(connectionErrors.get(redis) ?? error);
    // No `cause`: an ioredis error carries the arguments of its command, which can include the password.
    throw new MinutebookError('queue_unavailable', `${what} failed: ${reason}.`);
  } finally {
    clearTimeout(timer);
  }
}
