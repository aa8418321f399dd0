// The sources and outputs that a store remembers.
//
//   updates/places/<id>/<revision>.json
import { hash } from 'node:crypto';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { readRevision, revise } from '#pipeline/store/objects/revisions.ts';
import { isS3Address } from '#pipeline/store/objects/s3/address.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { realPath } from '#pipeline/system/local-paths.ts';
import { isReadOnly } from '#pipeline/system/system-errors.ts';
import { isSource, type Place, storedPlace } from '#schemas/updates.ts';

const folder = 'updates/places/';
const prefixOf = (id: string): string => `${folder}${id}/`;

export const digestOf = (...values: readonly unknown[]): string => hash('sha256', JSON.stringify(values)).slice(0, 16);

export const idOf = ({ kind, place }: Pick<Place, 'kind' | 'place'>): string => digestOf(kind, place).slice(0, 8);

/** A store in a folder names no machine, because the name of a laptop or a container changes. */
export function homeOf(store: Store, place: string): Place['home'] {
  if (!isS3Address(store.place)) return { store: realPath(store.place) };
  return { store: store.place, ...(path.isAbsolute(place) && { machine: os.hostname() }) };
}

/** Of a local path, or of the nearest folder around it that exists. */
export function deviceOf(place: string): number | undefined {
  if (!path.isAbsolute(place)) return undefined;
  const found = fs.statSync(place, { throwIfNoEntry: false });
  return found || path.dirname(place) === place ? found?.dev : deviceOf(path.dirname(place));
}

const isEmptyFolder = (place: string): boolean =>
  !!fs.statSync(place, { throwIfNoEntry: false })?.isDirectory() && fs.readdirSync(place).length === 0;

/** A drive that is not connected leaves nothing, or an empty folder, where it was mounted. */
export function mayBeDisconnected({ place, device }: Place): boolean {
  if (device !== undefined) return device !== deviceOf(place);
  const parent = path.dirname(place);
  return path.isAbsolute(place) && (!fs.existsSync(parent) || [parent, place].some(isEmptyFolder));
}

/** A copy must not overwrite the website of its original, and a stranger's store must not choose paths or get keys. */
export function isPaused(store: Store, { place, home }: Place): boolean {
  const here = homeOf(store, place);
  return here.store !== home.store || here.machine !== home.machine;
}

/** In the order in which they were added. `damaged` has the ids of those that cannot be read. */
export async function readPlaces(store: Store): Promise<{ places: Place[]; damaged: string[] }> {
  const ids = new Set(await Array.fromAsync(store.list(folder), ({ key }) => key.split('/')[2] ?? ''));
  const [places, damaged]: [Place[], string[]] = [[], []];
  for (const id of ids) {
    const { value } = await readRevision(store, prefixOf(id), storedPlace);
    if (value instanceof Error) damaged.push(id);
    else if (value) places.push({ ...value, id });
  }
  return { places: places.sort((one, other) => one.added.localeCompare(other.added)), damaged };
}

export async function readSources(store: Store): Promise<{ sources: Place[]; damaged: string[] }> {
  const { places, damaged } = await readPlaces(store);
  return { sources: places.filter(isSource), damaged };
}

const isIn = (inner: string, outer: string): boolean => `${inner}/`.startsWith(outer.replace(/\/?$/, '/'));

/** For the addresses of buckets. */
export const overlaps = (one: string, other: string): boolean => isIn(one, other) || isIn(other, one);

/** A source would import the website's own files, and the website could then no longer be updated. */
export async function requireNoSiteAt(store: Store, bucket: string): Promise<void> {
  const site = (await readPlaces(store)).places.find(
    ({ kind, place }) => !isSource({ kind }) && overlaps(place, bucket),
  );
  if (site)
    throw new MinutebookError(
      'bad_args',
      `${bucket} overlaps the ${site.kind === 'site' ? 'website' : site.kind} ${site.place}. Import another prefix.`,
    );
}

/** Does nothing if it has been removed meanwhile. */
export const changePlace = (store: Store, id: string, change: (place: Place) => Place | undefined): Promise<void> =>
  revise(store, prefixOf(id), storedPlace, (place) => place && change(place));

export type NewPlace = Pick<Place, 'kind' | 'place' | 'options' | 'answer' | 'waitsFor' | 'logo' | 'keepsPublic'> &
  Partial<Pick<Place, 'home'>>;

/** The answer of a source relies on the restrictions in its finding aid. */
export const losesFindingAid = (source: Place, options: Place['options']): boolean =>
  ['metadata', 'pathPattern'].some((name) => source.options[name] && !options[name]);

/** Replaces the options, and keeps an earlier answer unless there is a new one. A read-only store remembers nothing. */
export async function rememberPlace(store: Store, given: NewPlace): Promise<Place | undefined> {
  const [id, home] = [idOf(given), given.home ?? homeOf(store, given.place)];
  let place: Place | undefined;
  try {
    await revise(store, prefixOf(id), storedPlace, (stored) => {
      const earlier = stored && !isPaused(store, stored) ? stored : undefined;
      const { added = new Date().toISOString(), last } = earlier ?? {};
      const losesAid = earlier && losesFindingAid(earlier, given.options);
      const kept = losesAid && earlier?.answer !== 'needs-approval' ? undefined : earlier?.answer;
      const { answer = kept, waitsFor = stored?.waitsFor } = given;
      const { formatVersion, subfolders } = stored ?? ({ formatVersion: 2, subfolders: undefined } as const);
      place = {
        keepsPublic: earlier?.keepsPublic,
        unseen: earlier?.unseen,
        ...given,
        id,
        home,
        device: isSource(given) ? undefined : deviceOf(given.place),
        added,
        last,
        answer,
        waitsFor,
        formatVersion,
        subfolders,
        stamps: [],
      };
      return place;
    });
    return place;
  } catch (error) {
    if (isReadOnly(error)) return undefined;
    throw error;
  }
}

export async function forgetPlace(store: Store, id: string): Promise<void> {
  for (const { key } of await Array.fromAsync(store.list(prefixOf(id)))) await store.delete(key);
}

/** For a removal, which leaves no name of its files. */
export async function forgetProblemsOf(store: Store, files: readonly string[]): Promise<void> {
  for (const { id } of (await readPlaces(store)).places)
    await changePlace(store, id, ({ last, ...place }) => {
      const problems = last?.problems.filter(({ document = '' }) => !files.includes(document)) ?? [];
      return last && problems.length < last.problems.length ? { ...place, last: { ...last, problems } } : undefined;
    });
}
