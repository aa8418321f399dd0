// Divides an archive into domains: parts that are clearly of different organizations, and are therefore filed apart.
//
//   Elm/Council/…   Elm/Parks Board/…   │   Oakridge/Council/…   Oakridge/Library/…
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups } from './clusters.ts';
import { hasOrganization, keyOf } from './organization-names.ts';
import { namesDiffer, type Profile, profileOf } from './profiles.ts';
import { overlapInTime } from './series.ts';

type Group = readonly Signature[];

/** In doubt, meetings stay in one domain, where their members and templates are compared. */
export function domainsOf(meetings: Group): readonly Group[] {
  const names = [...Map.groupBy(meetings.filter(hasOrganization), keyOf).values()];
  if (names.filter(isLarge).length < 2) return [meetings];
  const folders = [...Map.groupBy(meetings, ({ folder }) => folder).values()];
  // A printed name may be wrong, and its folder can then outvote it.
  const printed = folders.filter((own) => own.some(({ supplied }) => !supplied.organization));
  let domains = joined(
    meetings.map((meeting) => [meeting]),
    [...names, ...printed],
  );
  const profiles = new WeakMap<Group, Profile>();
  const profileIn = (domain: Group): Profile => profiles.getOrInsertComputed(domain, profileOf);
  const isOpen = (domain: Group): boolean => !isLarge(domain) || !hasOneName(domain) || !profileIn(domain).isClear;
  // What has no clear name may belong to anything in the folder above.
  const deepest = folders.reduce((most, [one]) => Math.max(most, pathOf(one).length), 0);
  for (let depth = deepest; depth >= 0 && domains.some(isOpen); depth -= 1) {
    const above = (meeting: Signature): string => pathOf(meeting).slice(0, depth).join('/');
    const open = new Set(domains.filter(isOpen).flat().map(above));
    const trees = [...Map.groupBy(meetings, above)].flatMap(([folder, own]) => (open.has(folder) ? [own] : []));
    domains = joined(domains, trees);
  }
  // One that follows the other may be the same under a new name.
  const areApart = (one: Group, other: Group): boolean =>
    namesDiffer(profileIn(one), profileIn(other)) && overlapInTime(endsOf(one), endsOf(other));
  const pairs = domains.flatMap((one, at) =>
    domains.slice(at + 1).flatMap((other) => (areApart(one, other) ? [] : [[...endsOf(one), ...endsOf(other)]])),
  );
  return joined(domains, pairs);
}

const isLarge = ({ length }: Group): boolean => length >= rules.sampledMeetings;

const pathOf = (meeting: Signature | undefined): string[] => meeting?.folder.split('/') ?? [];

/** Most of its meetings print one name. */
const hasOneName = (domain: Group): boolean =>
  [...Map.groupBy(domain, keyOf)].some(([key, own]) => key !== '' && 2 * own.length > domain.length);

/** Its first and last dated meeting, or any if it has none. */
function endsOf(domain: Group): Group {
  const first = domain.find(({ date }) => date !== null);
  return [...(first ? [first] : []), ...domain.slice(-1)];
}

/** Joins the groups that have meetings in one of the `ties`. */
function joined(groups: readonly Group[], ties: readonly Group[]): readonly Group[] {
  if (ties.length === 0) return groups;
  const matches = ties.flatMap(([first, ...rest]) =>
    rest.flatMap((other): Match | [] => (first ? { pair: [first, other], strength: 0, reason: '' } : [])),
  );
  return mergeGroups(groups, matches, { nameOf: () => null, conflicts: () => false }, new Map());
}
