// Reads from the run logs where and when each file arrived, and when it was read.
import type { Store } from '../objects/store.ts';
import { eventsAt } from './run-log.ts';

export interface Arrival {
  readonly file: string;
  /** An absolute path, the address of an object, or the sender's name for an upload. */
  readonly place: string;
  /** Its path within the delivery. */
  readonly relative: string;
  /** ISO 8601, like the next. */
  readonly time: string;
  /** When its run started. The files of one run have no known order, unless they came to the same place. */
  readonly run: string;
  /** It came through a queue, as uploads do, and not through `import`. */
  readonly isQueued: boolean;
}

interface Attempt extends Pick<Arrival, 'file' | 'time' | 'run'> {
  readonly isRead: boolean;
}

/** `key` is that of the log. */
export async function arrivalsIn(store: Store, key: string): Promise<Arrival[]> {
  const arrivals: Arrival[] = [];
  let run: string | undefined;
  let isQueued = false;
  for await (const event of eventsAt(store, key, /"event":"(?:started|taken|located)"/)) {
    run ??= event.time;
    if (event.event === 'started') isQueued = event.command !== 'import';
    if (event.event === 'taken') {
      const { id: file, time, name, relative = name } = event;
      arrivals.push({
        file,
        place: event.path.normalize('NFC'),
        relative: relative.normalize('NFC'),
        time,
        run,
        isQueued,
      });
    }
    const last = arrivals.at(-1);
    if (event.event === 'located' && last?.file === event.id)
      arrivals[arrivals.length - 1] = { ...last, place: event.path.normalize('NFC') };
  }
  return arrivals;
}

/** Each attempt to read a file in the log with this key. */
export async function attemptsIn(store: Store, key: string): Promise<Attempt[]> {
  const attempts: Attempt[] = [];
  let run: string | undefined;
  for await (const event of eventsAt(store, key, /"event":"(?:started|done)"/)) {
    run ??= event.time;
    if (event.event === 'done')
      attempts.push({ file: event.id, isRead: ['read', 'partly-read'].includes(event.status), time: event.time, run });
  }
  return attempts;
}
