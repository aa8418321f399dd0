import { isDeepStrictEqual } from 'node:util';
import { currentProfiles, addProfiles as storeProfiles } from '../../../pipeline/profiles/repository.ts';
import type { Store } from '../../../pipeline/store/objects/store.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import type { Profile } from '../../../schemas/learning/profile.ts';
import { profileOptions, resolveOffer } from '../../runs/options.ts';
import { outdatedOffer } from '../../runs/profile-upgrade.ts';
import { defineTask } from '../task.ts';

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
