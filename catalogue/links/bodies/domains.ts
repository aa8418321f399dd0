// Divides an archive into domains: parts that are clearly of different organizations, and are therefore filed apart.
//
//   Elm/Council/…   Elm/Parks Board/…   │   Oakridge/Council/…   Oakridge/Library/…
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { haveSameText, mayBeSameBody } from './evidence.ts';
import { areConsecutive } from './folders.ts';
import { hasOrganization, keyOf } from './organization-names.ts';
import { namesDiffer, type Profile, profileOf } from './profiles.ts';
import { shareSomeMembers } from './series.ts';

type Group = readonly Signature[];

/** In doubt, meetings stay in one domain, where their members and templates are compared. */
export function domainsOf(meetings: Group): readonly Group[] {
  const names = [...Map.groupBy(meetings.filter(hasOrganization), keyOf).values()];
  if (names.filter(isLarge).length < 2) return [meetings];
  const folders = [...Map.groupBy(meetings, ({ folder }) => folder).values()];
  // A printed name may be wrong, and its folder can then outvote it.
  const printed = folders.filter((own) => own.some(({ supplied }) => !supplied.organization));
  const join = joiner(meetings);
  let domains = join([...names, ...printed, ...namedCopies(meetings)]);
  const profiles = new WeakMap<Group, Profile>();
  const profileIn = (domain: Group): Profile => profiles.getOrInsertComputed(domain, profileOf);
  const isOpen = (domain: Group): boolean => !isLarge(domain) || !hasOneName(domain) || !profileIn(domain).isClear;
  // What has no clear name may belong to anything in the folder above.
  const deepest = folders.reduce((most, [one]) => Math.max(most, pathOf(one).length), 0);
  for (let depth = deepest; depth >= 0 && domains.some(isOpen); depth -= 1) {
    const above = (meeting: Signature): string => pathOf(meeting).slice(0, depth).join('/');
    const open = new Set(domains.filter(isOpen).flat().map(above));
    const trees = [...Map.groupBy(meetings, above)].flatMap(([folder, own]) => (open.has(folder) ? [own] : []));
    domains = join(trees);
  }
  const pairs = domains.flatMap((one, at) =>
    domains
      .slice(at + 1)
      .flatMap((other) =>
        areApart(profileIn(one), profileIn(other)) ? [] : [[...one.slice(0, 1), ...other.slice(0, 1)]],
      ),
  );
  return pairs.length > 0 ? join(pairs) : domains;
}

/** One that follows the other, or has its members, may be the same under another name. */
const areApart = (one: Profile, other: Profile): boolean =>
  namesDiffer(one, other) &&
  !areConsecutive(one.series.meetings, other.series.meetings) &&
  !shareSomeMembers(one.series, other.series);

/** Each meeting that prints no name with its copies that do. Only versions in one organization share their masks. */
function namedCopies(meetings: Group): Group[] {
  const { named = [], nameless = [] } = Object.groupBy(meetings, (one) =>
    hasOrganization(one) ? 'named' : 'nameless',
  );
  const days = Map.groupBy(named, ({ date }) => date);
  days.delete(null);
  return nameless.map((one) => [
    one,
    ...(days.get(one.date) ?? []).filter((other) => mayBeSameBody(one, other) && haveSameText(one, other)),
  ]);
}

const isLarge = ({ length }: Group): boolean => length >= rules.sampledMeetings;

const pathOf = (meeting: Signature | undefined): string[] => meeting?.folder.split('/') ?? [];

/** Most of its meetings print one name. */
const hasOneName = (domain: Group): boolean =>
  [...Map.groupBy(domain, keyOf)].some(([key, own]) => key !== '' && 2 * own.length > domain.length);

/** Each call joins the meetings of its `ties`, and returns the groups that all calls have made, in the meetings' order. */
function joiner(meetings: Group): (ties: readonly Group[]) => readonly Group[] {
  const leaders = new Map<Signature, Signature>();
  const leaderOf = (meeting: Signature): Signature => {
    let leader = meeting;
    for (let next = leaders.get(leader); next; next = leaders.get(leader)) leader = next;
    if (leader !== meeting) leaders.set(meeting, leader);
    return leader;
  };
  return (ties) => {
    for (const tie of ties) {
      const [first, ...rest] = new Set(tie.map(leaderOf));
      if (first) for (const other of rest) leaders.set(other, first);
    }
    return [...Map.groupBy(meetings, leaderOf).values()];
  };
}
