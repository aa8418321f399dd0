// Compares result versions, which have the form `<package version>-<stages digest>-<options digest>`.

const pipelineOf = (version: string): string => version.slice(0, version.lastIndexOf('-'));
const optionsOf = (version: string): string => version.slice(version.lastIndexOf('-') + 1);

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
