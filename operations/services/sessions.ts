// Browser sessions. They are kept in the store, so that signing out ends one on every server.
//
//   cookie   <expiry>.<random>.<HMAC of both, with the hash of the server key>
//   store    sessions/<expiry>-<SHA-256 of the cookie>, empty
import { createHash, createHmac, randomBytes, timingSafeEqual } from 'node:crypto';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { ignoreReadOnly } from '#pipeline/system/system-errors.ts';

interface HashedKey {
  readonly hash: Buffer;
}

export interface Sessions<Key> {
  /** Returns the value of the cookie. */
  start(key: Key): Promise<string>;
  /** Null if the session is unknown or has ended, or its key was removed. */
  keyOf(cookie: string | undefined): Promise<Key | null>;
  end(cookie: string | undefined): Promise<void>;
}

const lifetimeMilliseconds = 30 * 86_400_000;
const cookieForm = /^(\d{13}\.[\w-]{32})\.([\w-]{43})$/;
const prefix = 'sessions/';

/** Without a writable store, the sessions last as long as this process. */
export function openSessions<Key extends HashedKey>(keys: readonly Key[], shared: Store | null): Sessions<Key> {
  const own = openMemoryStore();
  // A forged cookie costs no request to the store.
  const signerOf = (cookie: string): Key | undefined => {
    const [, id, signature = ''] = cookieForm.exec(cookie) ?? [];
    if (id === undefined || hasExpired(id)) return undefined;
    return keys.find((key) => timingSafeEqual(Buffer.from(signatureOf(id, key)), Buffer.from(signature)));
  };
  return {
    async start(key) {
      const id = `${Date.now() + lifetimeMilliseconds}.${randomBytes(24).toString('base64url')}`;
      const cookie = `${id}.${signatureOf(id, key)}`;
      const isShared = shared && (await add(shared, cookie).catch(ignoreReadOnly));
      if (!isShared) await add(own, cookie);
      return cookie;
    },
    async keyOf(cookie = '') {
      const key = signerOf(cookie);
      return key && ((await own.stat(objectOf(cookie))) ?? (await shared?.stat(objectOf(cookie)))) ? key : null;
    },
    async end(cookie = '') {
      if (!signerOf(cookie)) return;
      const store = (await own.stat(objectOf(cookie))) ? own : shared;
      await store?.delete(objectOf(cookie));
    },
  };
}

/** Also deletes the sessions that have expired. */
async function add(store: Store, cookie: string): Promise<true> {
  await store.putIfAbsent(objectOf(cookie), new Uint8Array());
  for await (const { key } of store.list(prefix)) if (hasExpired(key.slice(prefix.length))) await store.delete(key);
  return true;
}

const hasExpired = (name: string): boolean => Number.parseInt(name, 10) < Date.now();

const signatureOf = (id: string, { hash }: HashedKey): string =>
  createHmac('sha256', hash).update(id).digest('base64url');

const objectOf = (cookie: string): string =>
  `${prefix}${Number.parseInt(cookie, 10)}-${createHash('sha256').update(cookie).digest('hex')}`;
