// Lists the profiles of a store, and counts the records that use each.
import * as z from 'zod';
import { listProfiles as storedProfiles } from '../../../pipeline/profiles/repository.ts';
import { currentRecords } from '../../../pipeline/store/records/repository.ts';
import { profileDigest, profileOfVersion } from '../../../pipeline/store/records/versions.ts';
import { outdatedProfiles } from '../../runs/profile-upgrade.ts';
import { defineTask } from '../task.ts';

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
