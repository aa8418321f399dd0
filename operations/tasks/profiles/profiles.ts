// Lists, adds and removes the profiles of a store.

import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod';
import { rebuildAll } from '#learning/store/rebuild.ts';
import type { TaskContext } from '#operations/archive/context.ts';
import { outdatedOffer, outdatedProfiles } from '#operations/earlier/profiles.ts';
import { profileOptions, resolveOffer } from '#operations/runs/options.ts';
import {
  currentProfiles,
  removeProfile as deactivate,
  findProfile,
  readStoredProfile,
  listProfiles as storedProfiles,
  addProfiles as storeProfiles,
} from '#pipeline/stages/profiles/repository.ts';
import { groupByTemplate } from '#pipeline/stages/profiles/templates.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import { profileDigest, profileOfVersion } from '#pipeline/store/records/versions.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import type { Profile } from '#schemas/learning/profile.ts';
import type { FailedDocument } from '#schemas/learning/teaching.ts';
import type { ProgressHooks } from '../progress.ts';
import { type Call, defineTask } from '../task.ts';

// Updates the records of the documents that a changed profile applies to.

export interface Updated {
  readonly updated: number;
  readonly failures: FailedDocument[];
}

/** Null if it was interrupted. The profile stays stored. */
export async function updateDocuments(
  { rebuilder, jobs }: TaskContext,
  ids: readonly string[],
  { signal, startProgress }: Call<ProgressHooks>,
): Promise<Updated | null> {
  const progress = startProgress?.(ids.length);
  try {
    const failures = await rebuildAll(rebuilder, ids, { jobs, signal, onProgress: () => progress?.add() });
    return { updated: ids.length - failures.length, failures };
  } catch (error) {
    if (signal.aborted) return null;
    throw error;
  } finally {
    progress?.end();
  }
}

export const addProfiles = defineTask({
  input: profileOptions.pick({ profiles: true }),
  async run(context, options) {
    const offer = await resolveOffer(options);
    const profiles = offer?.profiles ?? [];
    await context.createStore?.();
    const added = await storeProfiles(context.store, profiles);
    const overlaps = (await overlapsOf(context.store, profiles)).map((message) => ({
      code: 'overlapping_profile',
      message,
    }));
    return { added, warnings: [...outdatedOffer(offer), ...overlaps] };
  },
});

async function overlapsOf(store: Store, added: readonly Profile[]): Promise<string[]> {
  const stored = await orCorruption(currentProfiles(store));
  if (stored instanceof Error) return [`${stored.message} Run \`minutebook verify\`.`];
  return added.flatMap(({ name, template }) => {
    const twin = stored.profiles.find((other) => other.name !== name && isDeepStrictEqual(other.template, template));
    return [
      ...(template
        ? []
        : [`"${name}" has no template, so it applies to every document that matches no other profile.`]),
      ...(twin ? [`"${twin.name}" matches the same documents as "${name}". Remove one of them.`] : []),
    ];
  });
}

/** Lists the profiles of a store, and counts the records that use each. */
export const listProfiles = defineTask({
  /** `all` includes replaced and removed profiles that no current record uses. */
  input: z.strictObject({ all: z.boolean().default(false) }),
  async run({ store }, { all }) {
    const digests = await Array.fromAsync(currentRecords(store), ({ version }) => profileOfVersion(version));
    const uses = Map.groupBy(digests, (digest) => digest);
    const profiles = (await storedProfiles(store))
      .map((profile) => ({ ...profile, documents: uses.get(profileDigest(profile.hash))?.length ?? 0 }))
      .filter(({ active, documents }) => active || documents > 0 || all);
    return { profiles, warnings: await outdatedProfiles(store) };
  },
});

/** Reads a stored profile, by its name or its hash. */
export const profile = defineTask({
  input: z.strictObject({ name: z.string() }),
  run: async ({ store }, { name }) => readStoredProfile(store, await findProfile(store, name)),
});

/** Stops using a profile. Its records stay as they are. */
export const removeProfile = defineTask({
  input: z.strictObject({ name: z.string() }),
  async run({ store }, input): Promise<{ name: string; hash: string }> {
    const { name, hash, active } = await findProfile(store, input.name);
    if (!active) throw new MinutebookError('bad_args', `That version of "${name}" was already replaced or removed.`);
    await deactivate(store, { name, hash });
    return { name, hash };
  },
});

/** Groups the documents of a store by template. */
export const templates = defineTask({
  input: z.strictObject({}),
  async run({ store }, _, { signal, startProgress }: Call<ProgressHooks>) {
    const records = await Array.fromAsync(currentRecords(store));
    const progress = startProgress?.(records.length);
    return groupByTemplate(store, records, { signal, onDocument: () => progress?.add() }).finally(progress?.end);
  },
});
