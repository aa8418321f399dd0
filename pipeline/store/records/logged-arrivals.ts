// Reads arrivals from run logs: those of the run that has just ended, and those that earlier releases stored nowhere else.
import type { Store } from '../objects/store.ts';
import { eventsAt } from './run-log.ts';

export interface LoggedArrival {
  readonly file: string;
  readonly kind: 'import' | 'queue';
  readonly time: string;
  readonly run: string;
  readonly place: string;
  readonly relative: string;
  readonly size: number;
}

/** `key` is that of the log. */
export async function arrivalsIn(store: Store, key: string): Promise<LoggedArrival[]> {
  const arrivals: LoggedArrival[] = [];
  let run: string | undefined;
  let kind: LoggedArrival['kind'] = 'import';
  for await (const event of eventsAt(store, key, /"event":"(?:started|taken|located)"/)) {
    run ??= event.time;
    if (event.event === 'started' && event.command !== 'import') kind = 'queue';
    if (event.event === 'taken') {
      const { id: file, time, size, name, relative = name, path } = event;
      arrivals.push({ file, kind, time, run, size, place: path.normalize('NFC'), relative: relative.normalize('NFC') });
    }
    const last = arrivals.at(-1);
    if (event.event === 'located' && last?.file === event.id)
      arrivals[arrivals.length - 1] = { ...last, place: event.path.normalize('NFC') };
  }
  return arrivals;
}

/** The first of each file at each place. */
export async function loggedArrivals(store: Store): Promise<LoggedArrival[]> {
  const all = (await Array.fromAsync(store.list('runs/'), ({ key }) => arrivalsIn(store, key))).flat();
  const latestFirst = all.sort((one, other) => other.time.localeCompare(one.time));
  return [...new Map(latestFirst.map((each) => [each.file + each.place, each])).values()];
}
