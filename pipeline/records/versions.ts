// Compares result versions, which have the form `<package version>-<stages digest>-<options digest>`.
// A record that was made with a profile adds `-p<profile digest>`. Requests, jobs and failures never do.

/** The start of a profile's hash, as it appears in versions. */
export const profileDigest = (hash: string): string => hash.slice(0, 12);

/** The `profileDigest` in a version, or null. */
export const profileOfVersion = (version: string): string | null => /-p([0-9a-f]{12})$/.exec(version)?.[1] ?? null;

export function baseVersion(version: string): string {
  return profileOfVersion(version) === null ? version : version.slice(0, version.lastIndexOf('-'));
}

export function versionWith(base: string, profile: { readonly hash: string } | undefined): string {
  return profile === undefined ? base : `${base}-p${profileDigest(profile.hash)}`;
}

const pipelineOf = (version: string): string => version.slice(0, baseVersion(version).lastIndexOf('-'));
const optionsOf = (version: string): string => baseVersion(version).split('-').at(-1) ?? '';

export function hasSameOptions(one: string, other: string): boolean {
  return optionsOf(one) === optionsOf(other);
}

/** True if `version` comes from an earlier pipeline than `ours`. Different options alone do not make it outdated. */
export function isOutdated(version: string, ours: string): boolean {
  return pipelineOf(version) !== pipelineOf(ours) && !isNewer(version, ours);
}

/** Compares the leading `major.minor.patch` of two versions. False if either has none. */
export function isNewer(one: string, other: string): boolean {
  const [left, right] = [one, other].map((version) => /^\d{1,9}\.\d{1,9}\.\d{1,9}/.exec(version)?.[0]);
  return left !== undefined && right !== undefined && left.localeCompare(right, 'en', { numeric: true }) > 0;
}
