// Marks each import from its start until an import of the same paths has ended, and each file that it could not take in.
//
//   arrivals/unfinished/<delivery>[.<digest>]   its absolute paths and addresses, if it has any; the time is in milliseconds
//   arrivals/unfinished/rejected.<digest>       the path of a file; of a download, also the addresses of its import
//   arrivals/unfinished/dismissed.<digest>      the same, after a person has given the file up
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { parseStored } from '../objects/json.ts';
import type { Store } from '../objects/store.ts';
import { digestOfPlace } from './arrivals.ts';

const folder = 'arrivals/unfinished/';
const keyPattern = /\/(\d{1,15})(?:\.\w{16})?$/;
const rejectedPattern = /\/rejected\.\w{16}$/;
const rejectedOrDismissed = /\/(?:rejected|dismissed)\.\w{16}$/;
const stored = z.object({ paths: z.array(z.string()) });

interface Marker {
  readonly key: string;
  readonly time: number;
  /** Empty if they are unknown. Any import then continues it. */
  readonly paths: readonly string[];
}

const allKeys = (store: Store): Promise<string[]> => Array.fromAsync(store.list(folder), ({ key }) => key);

async function readMarkers(store: Store, pattern = keyPattern): Promise<Marker[]> {
  const keys = (await allKeys(store)).filter((key) => pattern.test(key));
  const markers = await Array.fromAsync(keys, async (key): Promise<Marker[]> => {
    const value = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(stored, bytes, key)));
    return value
      ? [{ key, time: Number(keyPattern.exec(key)?.[1]), paths: value instanceof Error ? [] : value.paths }]
      : [];
  });
  return markers.flat();
}

const putMarker = (store: Store, name: number | string, paths: readonly string[]): Promise<unknown> =>
  store.putIfAbsent(
    `${folder}${name}.${digestOfPlace(paths.join('\n'))}`,
    Buffer.from(`${JSON.stringify({ paths })}\n`),
  );

/** The paths of a marker that are none of `imported`, and lie in no such folder. A web page covers no other. */
function leftBy(imported: readonly string[], { paths }: Pick<Marker, 'paths'>): string[] {
  const covered = new Set(imported.map((path) => path.replace(/[\\/]$/, '')));
  const foldersOf = (path: string): string[] =>
    /^https?:/i.test(path) ? [] : Array.from(path.matchAll(/[\\/]/g), ({ index }) => path.slice(0, index));
  return paths.filter((path) => ![path.replace(/[\\/]$/, ''), ...foldersOf(path)].some((each) => covered.has(each)));
}

const isContinuedBy = (imported: readonly string[], marker: Marker): boolean =>
  marker.paths.length === 0 || leftBy(imported, marker).length < marker.paths.length;

/** Gives the `delivery` of an import that starts at `run`. */
export async function beginDelivery(store: Store, run: string, paths: readonly string[]): Promise<string> {
  const earlier = (await readMarkers(store)).find((marker) => isContinuedBy(paths, marker));
  const time = earlier?.time ?? Date.parse(run);
  await putMarker(store, time, paths);
  return new Date(time).toISOString();
}

export async function endDelivery(store: Store, paths: readonly string[]): Promise<void> {
  for (const marker of (await readMarkers(store)).filter((each) => isContinuedBy(paths, each))) {
    const left = leftBy(paths, marker);
    if (left.length > 0) await putMarker(store, marker.time, left);
    await store.delete(marker.key);
  }
}

/** What the imports have left out of the store. It takes one request. */
export interface IntakeGaps {
  /** An import is under way, or was interrupted. */
  readonly isImporting: boolean;
  /** Files that could not be taken in, and further ones that a person has given up. */
  readonly rejected: number;
  readonly dismissed: number;
}

export async function intakeGaps(store: Store): Promise<IntakeGaps> {
  const keys = await allKeys(store);
  return {
    isImporting: keys.some((key) => keyPattern.test(key)),
    rejected: keys.filter((key) => rejectedPattern.test(key)).length,
    dismissed: keys.filter((key) => key.includes('/dismissed.')).length,
  };
}

/** They are not public. */
export const unfinishedPaths = async (store: Store): Promise<string[]> => [
  ...new Set((await readMarkers(store)).flatMap(({ paths }) => paths)),
];

export const rejectedPaths = async (store: Store): Promise<string[]> =>
  (await readMarkers(store, rejectedPattern)).flatMap(({ paths }) => paths.slice(0, 1)).sort();

/** The files of an import that has ended. All paths are absolute, or addresses. */
interface Imported {
  readonly paths: readonly string[];
  readonly taken: readonly string[];
  readonly rejected: readonly string[];
  /** It has not looked at these again. */
  readonly unchanged: readonly string[];
}

const covers = (imported: readonly string[], file: string): boolean => leftBy(imported, { paths: [file] }).length === 0;

/** An earlier rejection ends when its file is taken in, or has left the folder or the page. */
export async function noteRejected(store: Store, { paths, taken, rejected, unchanged }: Imported): Promise<void> {
  const fresh = new Set(rejected);
  for (const { key, paths: own } of await readMarkers(store, rejectedOrDismissed)) {
    const [file = ''] = own;
    if (fresh.delete(file)) continue;
    const isIn = (places: readonly string[]): boolean => own.some((path) => covers(places, path));
    if (!file || taken.includes(file) || (isIn(paths) && !isIn(unchanged))) await store.delete(key);
  }
  const pages = paths.filter((path) => /^https?:/i.test(path));
  for (const file of fresh) await putMarker(store, 'rejected', covers(paths, file) ? [file] : [file, ...pages]);
}

/** Gives up the rejected file at this path, or all that came from it. Returns their number. */
export async function dismissRejected(store: Store, place: string): Promise<number> {
  const own = (await readMarkers(store, rejectedPattern)).filter(({ paths }) =>
    paths.some((path) => covers([place], path)),
  );
  for (const { key, paths } of own) await putMarker(store, 'dismissed', paths).then(() => store.delete(key));
  return own.length;
}
