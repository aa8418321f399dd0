// Stores where and when each file arrived. The key has all but the path, so that a listing gives the order of versions.
//
//   arrivals/<id>/<kind>.<time>.<run>.<delivery>.<place>.<name>.<size>   the path; times are in milliseconds
//   arrivals/complete                                                    empty; those of earlier releases are stored too
import { hash } from 'node:crypto';
import PQueue from 'p-queue';
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { parseStored } from '../objects/json.ts';
import type { Store } from '../objects/store.ts';
import { type LoggedArrival, loggedArrivals } from './logged-arrivals.ts';

export interface Arrival {
  readonly file: string;
  /**
   * `queue` is how uploads come. `again` is a further attempt at a file that has no record. With `pages`, it has page
   * images of the stored file whose id begins with `place`.
   */
  readonly kind: 'import' | 'queue' | 'again' | 'pages';
  /** ISO 8601, like the next two. */
  readonly time: string;
  /** When its run started. The files of one run have no known order, unless they came to the same place. */
  readonly run: string;
  /** The same, or the start of an interrupted import that its run continues. */
  readonly delivery: string;
  /** Digests of the two fields of its `Whereabouts`. */
  readonly place: string;
  readonly name: string;
  readonly size: number;
}

const whereabouts = z.object({
  /** An absolute path, an address, or the sender's name for an upload. */
  place: z.string(),
  /** The path within its delivery. */
  relative: z.string(),
  /** When the file was last changed there, if that is known. ISO 8601. */
  saved: z.string().optional(),
});
export type Whereabouts = z.infer<typeof whereabouts>;

const [prefix, complete] = ['arrivals/', 'arrivals/complete'];
const keyPattern = /^arrivals\/(\w{64})\/(import|queue|again|pages)\.(\d+)\.(\d+)\.(\d+)\.(\w+)\.(\w+)\.(\d+)$/;
/** Hides the latency of S3. More files than `maxListedSingly` are found sooner by listing all. */
const [requestsAtOnce, maxListedSingly] = [16, 100];

export const placeDigits = 16;
export const digestOfPlace = (text: string): string => hash('sha256', text.normalize('NFC')).slice(0, placeDigits);

/** False for the kinds that say nothing about where a file lies. */
export const isDelivered = ({ kind }: Arrival): boolean => kind === 'import' || kind === 'queue';

const keyOf = ({ file, kind, time, run, delivery, place, name, size }: Arrival): string =>
  `${prefix}${file}/${[kind, ...[time, run, delivery].map(Date.parse), place, name, size].join('.')}`;

const isoOf = (milliseconds: string | undefined): string => new Date(Number(milliseconds)).toISOString();

async function listArrivals(store: Store, start: string): Promise<Arrival[]> {
  return (await Array.fromAsync(store.list(start))).flatMap(({ key }): Arrival | [] => {
    const [, file, kind, time, run, delivery, place = '', name = '', size] = keyPattern.exec(key) ?? [];
    if (file === undefined) return [];
    const times = { time: isoOf(time), run: isoOf(run), delivery: isoOf(delivery) };
    return { file, kind: kind as Arrival['kind'], ...times, place, name, size: Number(size) };
  });
}

const fromLog = ({ place, relative, ...rest }: LoggedArrival): Arrival => ({
  ...rest,
  delivery: rest.run,
  place: digestOfPlace(place),
  name: digestOfPlace(relative),
});

/** Of all files, or of the given ones. Oldest first. */
export async function readArrivals(store: Store, files?: readonly string[]): Promise<Arrival[]> {
  const starts = files && files.length <= maxListedSingly ? files.map((file) => `${prefix}${file}/`) : [prefix];
  const all = (await store.stat(complete))
    ? (await Promise.all(starts.map((start) => listArrivals(store, start)))).flat()
    : (await loggedArrivals(store)).map(fromLog);
  const wanted = files && new Set(files);
  return all.filter(({ file }) => wanted?.has(file) ?? true).sort((one, other) => one.time.localeCompare(other.time));
}

/** A damaged one is left out. */
export async function readWhereabouts(store: Store, arrivals: readonly Arrival[]): Promise<Map<Arrival, Whereabouts>> {
  const found = new Map<Arrival, Whereabouts>();
  const read = async (arrival: Arrival, key: string): Promise<void> => {
    const value = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(whereabouts, bytes, key)));
    if (value && !(value instanceof Error)) found.set(arrival, value);
  };
  await new PQueue({ concurrency: requestsAtOnce }).addAll(arrivals.map((each) => () => read(each, keyOf(each))));
  return found;
}

const put = (
  store: Store,
  arrival: Arrival,
  { place = '', relative = '', saved }: Partial<Whereabouts>,
): Promise<unknown> =>
  store.putIfAbsent(keyOf(arrival), Buffer.from(`${JSON.stringify({ place, relative, saved })}\n`));

/** Call it before a run logs a file. The run logs of earlier releases are read this once. */
export async function completeArrivals(store: Store): Promise<void> {
  if (await store.stat(complete)) return;
  const writes = (await loggedArrivals(store)).map((each) => () => put(store, fromLog(each), each));
  await new PQueue({ concurrency: requestsAtOnce }).addAll(writes);
  await store.putIfAbsent(complete, new Uint8Array());
}

/** `own` are those that the file has. It keeps its first arrival at each place, and its last attempt. True if it is stored. */
export async function storeArrival(
  store: Store,
  own: readonly Arrival[],
  arrival: Arrival,
  where: Partial<Whereabouts> = {},
): Promise<boolean> {
  const isAttempt = arrival.kind === 'again';
  if (!isAttempt && own.some(({ kind, place }) => kind !== 'again' && place === arrival.place)) return false;
  await put(store, arrival, where);
  for (const each of isAttempt ? own : []) if (each.kind === 'again') await store.delete(keyOf(each));
  return true;
}
