// Explains errors of Redis and of the connection to it.
import { describeNetworkError } from '#pipeline/system/network-errors.ts';

const clusterMode = 'the queue server runs in cluster mode, which is not supported; use a single primary';

/** By the error code of the Redis protocol. */
const explanations: Readonly<Record<string, string>> = {
  WRONGPASS: 'the user name or password in MINUTEBOOK_REDIS_URL is wrong; if it has a percent sign, encode that as %25',
  NOAUTH: 'the queue server needs a password; set MINUTEBOOK_REDIS_URL to redis://:PASSWORD@HOST',
  NOPERM: 'the Redis user lacks a permission; grant `~minutebook-* +@all -@dangerous +info`',
  OOM: 'the queue server is out of memory; raise its `maxmemory`',
  READONLY: 'the queue server is a read-only replica; MINUTEBOOK_REDIS_URL must lead to the primary',
  MISCONF: 'the queue server cannot write to its disk',
  CROSSSLOT: clusterMode,
  MOVED: clusterMode,
  CLUSTERDOWN: clusterMode,
};

export function isReplyError(error: unknown): error is Error {
  return error instanceof Error && error.name === 'ReplyError';
}

/** The code is the first word of a reply, except that Redis 6 wraps errors of scripts and a transaction lists its own. */
function codeOf(error: Error): string | undefined {
  const inner = 'previousErrors' in error ? String(error.previousErrors) : '';
  return `${error.message} ${inner}`.split(/\W/).find((word) => Object.hasOwn(explanations, word));
}

export function isReplicaError(error: Error): boolean {
  return codeOf(error) === 'READONLY';
}

/** A clause that says what is wrong, and what to do if that is known. */
export function describeRedisError(error: unknown): string {
  if (!isReplyError(error)) return `the queue server ${describeNetworkError(error)}`;
  const code = codeOf(error);
  if (code !== undefined) return `${explanations[code]} (${code})`;
  // The reply to an unknown command repeats its arguments.
  return `the queue server replied "${error.message.split(', with args')[0]?.slice(0, 200)}"`;
}
