// Marks each import from its start until an import of the same paths has ended.
//
//   arrivals/unfinished/<delivery>[.<digest>]   its absolute paths and addresses, if it has any; the time is in milliseconds
import * as z from 'zod';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { parseStored } from '../objects/json.ts';
import type { Store } from '../objects/store.ts';
import { digestOfPlace } from './arrivals.ts';

const folder = 'arrivals/unfinished/';
const keyPattern = /\/(\d{1,15})(?:\.\w{16})?$/;
const stored = z.object({ paths: z.array(z.string()) });

interface Marker {
  readonly key: string;
  readonly time: number;
  /** Empty if they are unknown. Any import then continues it. */
  readonly paths: readonly string[];
}

const markerKeys = async (store: Store): Promise<string[]> =>
  (await Array.fromAsync(store.list(folder), ({ key }) => key)).filter((key) => keyPattern.test(key));

async function readMarkers(store: Store): Promise<Marker[]> {
  const markers = await Array.fromAsync(await markerKeys(store), async (key): Promise<Marker[]> => {
    const value = await orCorruption(store.get(key).then((bytes) => bytes && parseStored(stored, bytes, key)));
    return value
      ? [{ key, time: Number(keyPattern.exec(key)?.[1]), paths: value instanceof Error ? [] : value.paths }]
      : [];
  });
  return markers.flat();
}

const putMarker = (store: Store, time: number, paths: readonly string[]): Promise<unknown> =>
  store.putIfAbsent(
    `${folder}${time}.${digestOfPlace(paths.join('\n'))}`,
    Buffer.from(`${JSON.stringify({ paths })}\n`),
  );

/** The paths of a marker that are none of `imported`, and lie in no such folder. A web page covers no other. */
function leftBy(imported: readonly string[], { paths }: Marker): string[] {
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

/** True while an import is under way, and after one that was interrupted. */
export const hasUnfinishedDelivery = async (store: Store): Promise<boolean> => (await markerKeys(store)).length > 0;

/** They are not public. */
export const unfinishedPaths = async (store: Store): Promise<string[]> => [
  ...new Set((await readMarkers(store)).flatMap(({ paths }) => paths)),
];
