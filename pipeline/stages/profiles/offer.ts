// The profiles that a user offers to a run, and how a profile is identified.
import { hash } from 'node:crypto';
import { sortedJson } from '#pipeline/system/config/build.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type Profile, profile as schema } from '#schemas/learning/profile.ts';

export interface ProfileOffer {
  readonly profiles: readonly Profile[];
  /** Apply the only profile whether or not its template matches. */
  readonly force?: boolean;
}

/** Fields in schema order, the keys of maps sorted. Profiles with the same hash then behave the same. */
export function canonicalProfile(profile: Profile): Profile {
  return schema.parse(JSON.parse(sortedJson(profile)));
}

/** The bytes that a store keeps. Encoding, layout, key order and comments of the user's file do not affect them. */
export function profileJson(profile: Profile): string {
  return `${JSON.stringify(canonicalProfile(profile), null, 2)}\n`;
}

const hashes = new WeakMap<Profile, string>();

/** SHA-256 of `profileJson`. */
export function profileHash(profile: Profile): string {
  return hashes.getOrInsertComputed(profile, () => hash('sha256', profileJson(profile)));
}

/** A stored profile keeps the hash of its stored bytes, even if a later release would serialise it differently. */
export function withHash(profile: Profile, digest: string): Profile {
  hashes.set(profile, digest);
  return profile;
}

/** Undefined if there are no profiles. Throws `bad_args` if the choice between them would be arbitrary. */
export function offerOf(given: readonly Profile[], force = false): ProfileOffer | undefined {
  const profiles = [...new Map(given.map((profile) => [profileHash(profile), profile])).values()];
  if (force && profiles.length !== 1)
    throw new MinutebookError('bad_args', `To force a profile, give exactly one, not ${profiles.length}.`);
  const general = profiles.filter(({ template }) => template === undefined).map(({ name }) => `"${name}"`);
  if (general.length > 1)
    throw new MinutebookError(
      'bad_args',
      `The profiles ${general.join(' and ')} have no template, so each would apply to every document. ` +
        'Merge them, or give one at a time.',
    );
  return profiles.length === 0 ? undefined : { profiles, force };
}
