// Orders the results of a document by the run logs. Stores of format 1 have no other history.

import type { Store } from '../objects/store.ts';
import { runEvents } from '../records/run-log.ts';

/** ISO time of the last request, by `<id>/<version>`. */
type RequestTimes = ReadonlyMap<string, string>;

/** The logs are read once per open store: later requests are in `history/`, which takes precedence. */
const cache = new WeakMap<Store, Promise<RequestTimes>>();

/** These commands take documents from the store, so they log no `taken` event. */
const reprocessing: ReadonlySet<string> = new Set(['retry', 'reextract']);

/** Most recently requested first. Versions that no log mentions follow, in descending order of name. */
export async function inLoggedOrder(store: Store, id: string, versions: readonly string[]): Promise<string[]> {
  if (versions.length < 2) return [...versions];
  const loading = cache.getOrInsertComputed(store, () => requestTimes(store));
  const times = await loading.catch((error: unknown) => {
    cache.delete(store);
    throw error;
  });
  const rank = (version: string): string => `${times.get(`${id}/${version}`) ?? ''} ${version}`;
  return versions.toSorted((one, other) => (rank(one) < rank(other) ? 1 : -1));
}

async function requestTimes(store: Store): Promise<RequestTimes> {
  const times = new Map<string, string>();
  let run = { command: '', version: '' };
  for await (const event of runEvents(store)) {
    if (event.event === 'started') run = event;
    if (event.event === 'taken' || (event.event === 'done' && reprocessing.has(run.command))) {
      const key = `${event.id}/${run.version}`;
      if (event.time > (times.get(key) ?? '')) times.set(key, event.time);
    }
  }
  return times;
}
