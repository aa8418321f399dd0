// Warns of profiles that an earlier version learned, and learns them again before a store is extracted anew.
import { currentProfiles } from '../../pipeline/profiles/repository.ts';
import { openStore } from '../../pipeline/store/objects/address.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import { orCorruption } from '../../pipeline/system-errors.ts';
import { hasOutdatedWeights, type Profile } from '../../schemas/learning/profile.ts';
import type { Settings } from './settings.ts';
import { counted, notice, oneLine } from './terminal.ts';

export function ignoredWeightsText(name: string): string {
  return `An earlier version learned the profile "${oneLine(name)}", so its learned weights are ignored and only its word lists are used.`;
}

/** Takes a store or its address. */
export async function warnOfIgnoredWeights(store: Store | string, { quiet, json }: Settings): Promise<void> {
  if (quiet || json) return;
  const opening = typeof store === 'string' ? openStore(store, { create: false }) : Promise.resolve(store);
  // A warning must not fail the command. The documents of an unreadable profile report it themselves.
  const stored = await opening.then(currentProfiles).catch(() => null);
  for (const { name } of stored?.profiles.filter(hasOutdatedWeights) ?? [])
    notice(
      `${ignoredWeightsText(name)} Run \`minutebook retry\` to learn it again from the store's reviews and model answers.`,
    );
}

/** Returns the new profiles, and stores them if `apply` is set. */
export async function upgradeProfiles(
  store: Store,
  apply: boolean,
  { quiet }: Settings,
  signal: AbortSignal = new AbortController().signal,
): Promise<Profile[]> {
  const stored = await orCorruption(currentProfiles(store));
  const upgraded: Profile[] = [];
  // The documents of a damaged profile report it themselves.
  for (const old of stored instanceof Error ? [] : stored.profiles.filter(hasOutdatedWeights)) {
    const { relearnProfile } = await import('../../learning/store/relearn.ts');
    const profile = await relearnProfile(store, old, apply, signal);
    if (profile) upgraded.push(profile);
    if (!quiet) notice(upgradeText(oneLine(old.name), profile));
  }
  return upgraded;
}

function upgradeText(name: string, profile: Profile | null): string {
  if (profile?.learned)
    return `Learned the profile "${name}" again from ${counted(profile.learned.examples, 'stored document')}.`;
  if (profile)
    return `The profile "${name}" keeps only its word lists, because learning it again did not improve its documents.`;
  return (
    `${ignoredWeightsText(name)} The store has no reviewed or ` +
    'answered document to learn it again from. Review some and run `minutebook learn --apply`, or use `minutebook learn --gold`.'
  );
}
