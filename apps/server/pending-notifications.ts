// Keeps the S3 notifications that were answered before their objects were imported, and retries them until they are.
import { hash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FastifyBaseLogger } from 'fastify';
import { faultOf } from '../../pipeline/faults.ts';
import { parseStored } from '../../pipeline/store/objects/json.ts';
import type { ServerContext } from './app.ts';
import { type S3Notification, s3Notification } from './s3-events.ts';

/** Resolves once the notification is in the store. It stays there until `importing` or a retry succeeds. */
type KeepPending = (notification: S3Notification, importing: Promise<unknown>) => Promise<void>;

/** Also takes over from other servers, which may have died. Importing an object twice is harmless. */
export function openPendingNotifications(
  { store, bucket, limits, closing }: ServerContext,
  importObjects: (notification: S3Notification) => Promise<unknown>,
  log: FastifyBaseLogger,
): KeepPending {
  // A server with another --take-from would ignore the objects.
  const prefix = `notifications/${hash('sha256', bucket?.place ?? '').slice(0, 16)}/`;
  const running = new Set<string>();
  const warn = (error: unknown): void => log.warn(faultOf(error, 'intake'), 'S3 event will be retried');
  const deleteAfter = (key: string, importing: Promise<unknown>): Promise<void> =>
    importing.then(() => store.delete(key)).catch(warn);
  const retry = async (key: string): Promise<void> => {
    const bytes = await store.get(key);
    if (bytes !== null) await importObjects(parseStored(s3Notification, bytes, key));
  };
  const retryUntilClosed = async (): Promise<void> => {
    while (!closing.aborted) {
      for (const { key } of (await Array.fromAsync(store.list(prefix)).catch(warn)) ?? [])
        if (!running.has(key) && !closing.aborted) await deleteAfter(key, retry(key));
      await sleep(limits.retryAfterSeconds * 1000, null, { ref: false });
    }
  };
  if (bucket !== null) void retryUntilClosed();
  return async (notification, importing) => {
    const key = `${prefix}${randomUUID()}.json`;
    await store.putIfAbsent(key, Buffer.from(JSON.stringify(notification)));
    running.add(key);
    void deleteAfter(key, importing).finally(() => running.delete(key));
  };
}
