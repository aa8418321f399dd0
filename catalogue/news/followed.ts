// Keeps the followed searches in the store. Saving one writes its next revision, and deletes the earlier ones.
//
//   searches/<id>/000001.json
//   removed-search/<id>.json      the one that was removed last
import { hash } from 'node:crypto';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { padded } from '#pipeline/store/records/history.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { foldCase } from '../browse/parameters.ts';
import { type FollowedSearch, followRequest } from './schema.ts';

export const searchId = (name: string): string => hash('sha256', foldCase(name)).slice(0, 16);

const keysOf = (store: Store, id?: string): Promise<string[]> =>
  Array.fromAsync(store.list(id ? `searches/${id}/` : 'searches/'), ({ key }) => key);

/** The latest revision of each, by key. A damaged one is an error in the list. */
export async function storedSearches(store: Store): Promise<Map<string, FollowedSearch | Error>> {
  const latest = new Map((await keysOf(store)).map((key) => [key.split('/')[1], key]));
  const searches = new Map<string, FollowedSearch | Error>();
  const parse = (bytes: Uint8Array | null, key: string) => bytes && parseStored(followRequest, bytes, key);
  for (const key of latest.values()) {
    const search = await orCorruption(store.get(key).then((bytes) => parse(bytes, key)));
    if (search) searches.set(key, search instanceof Error ? search : { id: searchId(search.name), ...search });
  }
  return searches;
}

/** By name, without the damaged ones, which `verify` reports. */
export async function readSearches(store: Store): Promise<FollowedSearch[]> {
  return [...(await storedSearches(store)).values()]
    .flatMap((search) => (search instanceof Error ? [] : search))
    .sort((one, other) => one.name.localeCompare(other.name, 'en'));
}

export async function saveSearch(store: Store, search: Omit<FollowedSearch, 'id'>): Promise<FollowedSearch> {
  const id = searchId(search.name);
  const earlier = await keysOf(store, id);
  const bytes = Buffer.from(`${JSON.stringify(search)}\n`);
  let revision = Number(/\/(\d{6})\.json$/.exec(earlier.at(-1) ?? '')?.[1] ?? 0) + 1;
  while ((await store.putIfAbsent(`searches/${id}/${padded(revision)}.json`, bytes)) === 'present') revision += 1;
  for (const key of earlier) await store.delete(key);
  return { id, ...search };
}

const removedKeys = (store: Store): Promise<string[]> =>
  Array.fromAsync(store.list('removed-search/'), ({ key }) => key);

/** Keeps a copy until the next removal. Oldest first, so that an interruption brings no published revision back. */
export async function removeSearch(store: Store, { id, ...search }: FollowedSearch): Promise<void> {
  await forgetRemoved(store);
  await store.putIfAbsent(`removed-search/${id}.json`, Buffer.from(`${JSON.stringify(search)}\n`));
  for (const key of await keysOf(store, id)) await store.delete(key);
}

export async function removedSearch(store: Store): Promise<Omit<FollowedSearch, 'id'> | null> {
  const [key] = await removedKeys(store);
  const bytes = key && (await store.get(key));
  return bytes ? parseStored(followRequest, bytes, key) : null;
}

export async function forgetRemoved(store: Store): Promise<void> {
  for (const key of await removedKeys(store)) await store.delete(key);
}
