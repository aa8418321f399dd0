// A store that is opened at its first use, because it may be out of reach or not exist yet.
import { openStore } from '#pipeline/store/objects/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';

export function deferredStore(address: string): Store {
  let opening: Promise<Store> | undefined;
  const opened = (): Promise<Store> => {
    opening ??= openStore(address, { create: false });
    return opening;
  };
  return {
    place: address,
    putIfAbsent: async (key, body) => (await opened()).putIfAbsent(key, body),
    replace: async (key, bytes) => (await opened()).replace(key, bytes),
    get: async (key) => (await opened()).get(key),
    open: async (key, range) => (await opened()).open(key, range),
    stat: async (key) => (await opened()).stat(key),
    async *list(prefix, options) {
      yield* (await opened()).list(prefix, options);
    },
    delete: async (key) => (await opened()).delete(key),
    append: async (key, bytes) => (await opened()).append(key, bytes),
    redact: async (key, text) => (await opened()).redact(key, text),
    filePath: () => null,
  };
}
