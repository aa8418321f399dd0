// The null store, used by `extract`, which returns its results instead of storing them.
import { checkKey } from './keys.ts';
import type { Store } from './store.ts';

/** Accepts every write without consuming its body, and is always empty. */
export function openNullStore(): Store {
  return {
    place: 'nowhere',
    async putIfAbsent(key) {
      checkKey(key);
      return 'written';
    },
    replace: async () => undefined,
    get: async () => null,
    open: async () => null,
    stat: async () => null,
    async *list() {},
    delete: async () => undefined,
    append: async () => undefined,
    redact: async () => undefined,
    filePath: () => null,
  };
}
