// The profiles of a store: immutable objects, and an append-only sequence of revisions that list the ones in use.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { parseStored } from '#pipeline/store/objects/json.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { quarantine } from '#pipeline/store/records/quarantine.ts';
import { isNewer } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { type Profile, profile as profileSchema, profileVersion } from '#schemas/learning/profile.ts';
import { profileHash, profileJson, withHash } from './offer.ts';

const profileRef = z.object({ name: z.string(), hash: z.string().regex(/^[0-9a-f]{64}$/) });
export type ProfileRef = z.infer<typeof profileRef>;

const revisionSchema = z.object({ profiles: z.array(profileRef) });

export interface StoredProfiles {
  /** Counts from 1; 0 if the store has never had a profile. */
  readonly revision: number;
  readonly profiles: readonly Profile[];
}

const loaded = new WeakMap<Store, StoredProfiles>();

/** The profiles in use now. While they are unchanged this costs one `stat`, so workers call it for every document. */
export async function currentProfiles(store: Store): Promise<StoredProfiles> {
  const known = loaded.get(store);
  if (known !== undefined && (await store.stat(keys.profileRevision(known.revision + 1))) === null) return known;
  const revision = await lastRevision(store);
  const profiles: Profile[] = [];
  for (const ref of await readRevision(store, revision))
    profiles.push(
      known?.profiles.find((one) => profileHash(one) === ref.hash) ?? (await readStoredProfile(store, ref)),
    );
  loaded.set(store, { revision, profiles });
  return { revision, profiles };
}

export async function lastRevision(store: Store): Promise<number> {
  const objects = await Array.fromAsync(store.list('profiles/revisions/'));
  return objects.reduce((last, { key }) => Number(/\/(\d{6})\.json$/.exec(key)?.[1] ?? last), 0);
}

/** Sorted by name. Throws `store_corrupt` if the revision is missing or damaged. */
export async function readRevision(store: Store, revision: number): Promise<ProfileRef[]> {
  if (revision === 0) return [];
  const key = keys.profileRevision(revision);
  return parseStored(revisionSchema, (await store.get(key)) ?? new Uint8Array(), key).profiles;
}

/** Throws `store_corrupt` if it is missing or damaged, and `upgrade_required` for a newer format. */
export async function readStoredProfile(store: Store, ref: ProfileRef): Promise<Profile> {
  const key = keys.profile(ref.hash);
  const bytes = await store.get(key);
  if (bytes === null || hash('sha256', bytes) !== ref.hash)
    throw new MinutebookError('store_corrupt', `The stored profile "${ref.name}" is missing or was modified.`);
  const { formatVersion } = parseStored(z.object({ formatVersion: z.string() }), bytes, key);
  if (isNewer(formatVersion, profileVersion))
    throw new MinutebookError(
      'upgrade_required',
      `The stored profile "${ref.name}" has format ${formatVersion}, but this minutebook reads up to ${profileVersion}.`,
    );
  return withHash(parseStored(profileSchema, bytes, key), ref.hash);
}

export interface AddedProfile extends ProfileRef {
  readonly status: 'added' | 'replaced' | 'unchanged';
  /** The hash that this name had before. */
  readonly previous: string | null;
}

/** Adds profiles in one revision. Each replaces the profile of its name. No record changes. */
export async function addProfiles(store: Store, profiles: readonly Profile[]): Promise<AddedProfile[]> {
  const added = new Map<string, ProfileRef>();
  for (const profile of profiles) {
    const ref = { name: profile.name, hash: profileHash(profile) };
    if (added.has(ref.name))
      throw new MinutebookError('bad_args', `Two profiles are named "${ref.name}". Change the "name" in one of them.`);
    added.set(ref.name, ref);
    await putProfile(store, profile, ref);
  }
  const before = await revise(store, (refs) => [...refs.filter(({ name }) => !added.has(name)), ...added.values()]);
  return [...added.values()].map((ref) => {
    const previous = hashNamed(before, ref.name);
    return { ...ref, status: previous === null ? 'added' : previous === ref.hash ? 'unchanged' : 'replaced', previous };
  });
}

async function putProfile(store: Store, profile: Profile, ref: ProfileRef): Promise<void> {
  const key = keys.profile(ref.hash);
  if ((await orCorruption(readStoredProfile(store, ref))) instanceof Error) await quarantine(store, key);
  await store.putIfAbsent(key, Buffer.from(profileJson(profile)));
}

/** Adds a profile. Throws `conflict` unless its name still has the hash `expected`, or none if that is null. */
export async function replaceProfile(store: Store, profile: Profile, expected: string | null): Promise<void> {
  const ref = { name: profile.name, hash: profileHash(profile) };
  await putProfile(store, profile, ref);
  await swap(store, ref.name, expected, ref.hash);
}

/** Removes and adds profiles in one revision. False, with nothing changed, if `revision` is no longer the last. */
export async function exchangeProfiles(
  store: Store,
  revision: number,
  removed: readonly Profile[],
  added: readonly Profile[],
): Promise<boolean> {
  if (removed.length + added.length === 0) return true;
  const refOf = (profile: Profile): ProfileRef => ({ name: profile.name, hash: profileHash(profile) });
  for (const profile of added) await putProfile(store, profile, refOf(profile));
  const kept = (await readRevision(store, revision)).filter((ref) => !removed.some(({ name }) => name === ref.name));
  return putRevision(store, revision + 1, [...kept, ...added.map(refOf)].sort(byName));
}

/** Returns to the version before this one, or to no profile. Repeating it goes further back. No record changes. */
export async function rollBackProfile(store: Store, { name, hash: current }: ProfileRef): Promise<void> {
  const stack: (string | null)[] = [null];
  const last = await lastRevision(store);
  for (let revision = 1; revision <= last; revision += 1) {
    const version = hashNamed((await lastIntact(store, revision)).refs, name);
    if (version === stack.at(-2)) stack.pop();
    else if (version !== stack.at(-1)) stack.push(version);
  }
  await swap(store, name, current, stack.at(-2) ?? null);
}

async function swap(store: Store, name: string, from: string | null, to: string | null): Promise<void> {
  await revise(store, (refs) => {
    if (hashNamed(refs, name) !== from)
      throw new MinutebookError('conflict', `The profile "${name}" has changed in the meantime.`);
    return [...refs.filter((ref) => ref.name !== name), ...(to === null ? [] : [{ name, hash: to }])];
  });
}

function hashNamed(refs: readonly ProfileRef[], name: string): string | null {
  return refs.find((ref) => ref.name === name)?.hash ?? null;
}

/** Takes a profile out of use. Its object stays, because records name it. */
export async function removeProfile(store: Store, { hash: removed }: ProfileRef): Promise<void> {
  await revise(store, (refs) => refs.filter((ref) => ref.hash !== removed));
}

/** Appends a revision unless nothing changes, and returns the list before it. A writer that loses a race starts again. */
async function revise(store: Store, change: (refs: ProfileRef[]) => ProfileRef[]): Promise<ProfileRef[]> {
  for (;;) {
    const last = await lastRevision(store);
    const { revision, refs } = await lastIntact(store, last);
    const profiles = change(refs).toSorted(byName);
    if (revision === last && JSON.stringify(profiles) === JSON.stringify(refs)) return refs;
    if (await putRevision(store, last + 1, profiles)) return refs;
  }
}

const byName = (one: ProfileRef, other: ProfileRef): number => (one.name < other.name ? -1 : 1);

async function putRevision(store: Store, revision: number, profiles: readonly ProfileRef[]): Promise<boolean> {
  const bytes = Buffer.from(`${JSON.stringify({ profiles }, null, 2)}\n`);
  return (await store.putIfAbsent(keys.profileRevision(revision), bytes)) === 'written';
}

/** Skips damaged revisions, so that repeating the lost change repairs the store. */
async function lastIntact(store: Store, revision: number): Promise<{ revision: number; refs: ProfileRef[] }> {
  const refs = await orCorruption(readRevision(store, revision));
  return refs instanceof Error ? lastIntact(store, revision - 1) : { revision, refs };
}

export interface ListedProfile extends ProfileRef {
  /** False if it was replaced or removed. */
  readonly active: boolean;
  /** The revision that first had it. */
  readonly revision: number;
}

/** Every profile that the store has ever used, oldest first. */
export async function listProfiles(store: Store): Promise<ListedProfile[]> {
  const last = await lastIntact(store, await lastRevision(store));
  const active = new Set(last.refs.map((ref) => ref.hash));
  const listed = new Map<string, ListedProfile>();
  for (let revision = 1; revision <= last.revision; revision += 1)
    for (const ref of (await lastIntact(store, revision)).refs)
      if (!listed.has(ref.hash)) listed.set(ref.hash, { ...ref, active: active.has(ref.hash), revision });
  return [...listed.values()];
}

/** The active profile of a name, or any profile by a hash prefix. Throws `bad_args` unless there is exactly one. */
export async function findProfile(store: Store, subject: string): Promise<ListedProfile> {
  const listed = await listProfiles(store);
  const byHash = /^[0-9a-f]{4,64}$/.test(subject) ? listed.filter((ref) => ref.hash.startsWith(subject)) : [];
  const named = listed.find(({ name, active }) => active && name === subject.normalize('NFC'));
  const found = named ?? (byHash.length === 1 ? byHash[0] : undefined);
  if (found !== undefined) return found;
  throw new MinutebookError(
    'bad_args',
    `"${subject}" does not identify a profile in ${store.place}. \`minutebook profiles list --all\` shows names and hashes.`,
  );
}
