// The version of the store layout. A store has the format of its highest `format/<n>.json`, or format 1 if it has none.
import { MinutebookError } from '#pipeline/system/errors.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import type { Store } from './store.ts';

/** Raise this when the previous release would misread a store, or damage it by writing. */
const storeFormat = 10;

/**
 * Throws `upgrade_required` for a newer format. An older store gets the current one before anything is written to it,
 * and with `create` at once, since the marker also shows that the store exists.
 */
export async function withCurrentFormat(store: Store, { create }: { readonly create: boolean }): Promise<Store> {
  const markers = await Array.fromAsync(store.list('format/'));
  const found = Math.max(1, ...markers.map(({ key }) => Number(/^format\/(\d{1,9})\.json$/.exec(key)?.[1] ?? 1)));
  if (found > storeFormat)
    throw new MinutebookError(
      'upgrade_required',
      `The store ${store.place} has format ${found}, but this minutebook supports up to format ${storeFormat}.`,
    );
  if (found === storeFormat || (create && (await mark(store)))) return store;
  let isMarked = false;
  const marking =
    <Values extends unknown[], Result>(write: (...values: Values) => Promise<Result>) =>
    async (...values: Values): Promise<Result> => {
      if (!isMarked) isMarked = await mark(store);
      return write(...values);
    };
  return {
    ...store,
    putIfAbsent: marking(store.putIfAbsent),
    replace: marking(store.replace),
    delete: marking(store.delete),
    append: marking(store.append),
    redact: marking(store.redact),
  };
}

/** False if the store is read-only. */
async function mark(store: Store): Promise<boolean> {
  try {
    await store.putIfAbsent(`format/${storeFormat}.json`, Buffer.from(`${JSON.stringify({ format: storeFormat })}\n`));
    return true;
  } catch (error) {
    if (isReadOnly(error)) return false;
    throw error;
  }
}
