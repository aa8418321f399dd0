// Keeps the S3 notifications that were answered before their objects were imported, and retries them until they are.

import { hash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { faultOf } from '#pipeline/system/faults.ts';
import type { Log, ServiceContext } from './resources.ts';

/** Resolves once the notification is in the store. It stays there until `importing` or a retry succeeds. */
export type KeepPending<Notification> = (notification: Notification, importing: Promise<unknown>) => Promise<void>;

export interface PendingOptions<Notification> {
  readonly schema: z.ZodType<Notification>;
  /** Of the import bucket. Null if there is none. */
  readonly place: string | null;
  readonly retryAfterSeconds: number;
  importObjects(notification: Notification): Promise<unknown>;
}

/** Also takes over from other servers, which may have died. Importing an object twice is harmless. */
export function openPendingNotifications<Notification>(
  { store, closing }: ServiceContext,
  { schema, place, retryAfterSeconds, importObjects }: PendingOptions<Notification>,
  log: Log,
): KeepPending<Notification> {
  // A server with another --take-from would ignore the objects.
  const prefix = `notifications/${hash('sha256', place ?? '').slice(0, 16)}/`;
  const running = new Set<string>();
  const warn = (error: unknown): void => log.warn(faultOf(error, 'intake'), 'S3 event will be retried');
  const deleteAfter = (key: string, importing: Promise<unknown>): Promise<void> =>
    importing.then(() => store.delete(key)).catch(warn);
  const retry = async (key: string): Promise<void> => {
    const bytes = await store.get(key);
    if (bytes !== null) await importObjects(parseStored(schema, bytes, key));
  };
  const retryUntilClosed = async (): Promise<void> => {
    while (!closing.aborted) {
      for (const { key } of (await Array.fromAsync(store.list(prefix)).catch(warn)) ?? [])
        if (!running.has(key) && !closing.aborted) await deleteAfter(key, retry(key));
      await sleep(retryAfterSeconds * 1000, null, { ref: false });
    }
  };
  if (place !== null) void retryUntilClosed();
  return async (notification, importing) => {
    const key = `${prefix}${randomUUID()}.json`;
    await store.putIfAbsent(key, Buffer.from(JSON.stringify(notification)));
    running.add(key);
    void deleteAfter(key, importing).finally(() => running.delete(key));
  };
}
