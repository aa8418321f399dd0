// Adds OParl's `created` and `modified`. Records hold no clock time, so both come from the run logs.

import type { Store } from '#pipeline/store/objects/store.ts';
import { runEvents } from '#pipeline/store/records/run-log.ts';

export interface Timestamps {
  readonly created: string;
  readonly modified: string;
}

const epoch = '1970-01-01T00:00:00+00:00';

/**
 * Looks up when a file was first processed, and when it or one of the files that belong to it last was. For null or an
 * unknown file, gives the times of the store.
 */
export async function readTimestamps(
  store: Store,
): Promise<(fileId: string | null, others?: readonly string[]) => Timestamps> {
  const times = new Map<string | null, Timestamps>();
  for await (const event of runEvents(store)) {
    if (event.event !== 'taken' && event.event !== 'done') continue;
    const time = `${event.time.slice(0, 19)}+00:00`;
    for (const id of [event.id, null]) {
      const { created = time, modified = time } = times.get(id) ?? {};
      times.set(id, { created: time < created ? time : created, modified: time > modified ? time : modified });
    }
  }
  return (fileId, others = []) => {
    const { created, modified } = times.get(fileId) ?? times.get(null) ?? { created: epoch, modified: epoch };
    const later = others.flatMap((other) => times.get(other)?.modified ?? []);
    return { created, modified: [modified, ...later].sort().at(-1) ?? modified };
  };
}

/** OParl 1.1 requires them on embedded objects too. */
export function withTimestamps(value: unknown, times: Timestamps): unknown {
  if (Array.isArray(value)) return value.map((entry) => withTimestamps(entry, times));
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => [name, withTimestamps(field, times)]);
  return { ...Object.fromEntries(fields), ...times };
}
