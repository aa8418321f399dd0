// Warns of profiles that an earlier version learned, and learns them again before a store is extracted anew.
import type { ProfileOffer } from '#pipeline/stages/profiles/offer.ts';
import { currentProfiles } from '#pipeline/stages/profiles/repository.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { orCorruption } from '#pipeline/system/system-errors.ts';
import { hasOutdatedWeights, type Profile } from '#schemas/learning/profile.ts';
import type { Warning } from '../tasks/warning.ts';

const ignoredWeightsText = (name: string): string =>
  `An earlier version learned the profile "${name}", so its learned weights are ignored and only its word lists are used.`;

/** For the profiles that the user has just given. */
export function outdatedOffer(offer: ProfileOffer | undefined): Warning<'outdated_profile_file'>[] {
  return (offer?.profiles ?? []).filter(hasOutdatedWeights).map(({ name }) => ({
    code: 'outdated_profile_file',
    message: `${ignoredWeightsText(name)} Learn it again with \`minutebook learn --gold FOLDER --from FILE --out FILE\`.`,
  }));
}

export async function outdatedProfiles(store: Store): Promise<Warning<'advice'>[]> {
  // A warning must not fail the task. The documents of an unreadable profile report it themselves.
  const stored = await currentProfiles(store).catch(() => null);
  return (stored?.profiles ?? []).filter(hasOutdatedWeights).map(({ name }) => ({
    code: 'advice',
    message: `${ignoredWeightsText(name)} Run \`minutebook retry\` to learn it again from the store's reviews and model answers.`,
  }));
}

/** Returns the new profiles, and stores them if `apply` is set. */
export async function upgradeProfiles(
  store: Store,
  apply: boolean,
  signal: AbortSignal,
): Promise<{ profiles: Profile[]; warnings: Warning<'profile_upgraded'>[] }> {
  const stored = await orCorruption(currentProfiles(store));
  const profiles: Profile[] = [];
  const warnings: Warning<'profile_upgraded'>[] = [];
  // The documents of a damaged profile report it themselves.
  for (const old of stored instanceof Error ? [] : stored.profiles.filter(hasOutdatedWeights)) {
    const { relearnProfile } = await import('#learning/store/relearn.ts');
    const profile = await relearnProfile(store, old, apply, signal);
    if (profile) profiles.push(profile);
    warnings.push({ code: 'profile_upgraded', message: upgradeText(old.name, profile) });
  }
  return { profiles, warnings };
}

function upgradeText(name: string, profile: Profile | null): string {
  if (profile?.learned) {
    const { examples } = profile.learned;
    return `Learned the profile "${name}" again from ${examples} stored ${examples === 1 ? 'document' : 'documents'}.`;
  }
  if (profile)
    return `The profile "${name}" keeps only its word lists, because learning it again did not improve its documents.`;
  return (
    `${ignoredWeightsText(name)} The store has no reviewed or ` +
    'answered document to learn it again from. Review some and run `minutebook learn --apply`, or use `minutebook learn --gold`.'
  );
}
