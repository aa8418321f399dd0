// Groups meetings into organizations, although their names are abbreviated, misread or missing.
//
// Meetings with one name start together. Then come five steps, the safest first: shared members, a shared template,
// names that the rest of a series outvotes, names that share one run of meetings, and
// files that belong to a series by weaker signs.
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Reasons } from './clusters.ts';
import { candidatePairs, evidenceOf, mayBeSameBody, sampleOf } from './evidence.ts';
import { compareOrganizations, distinctiveName } from './name-similarity.ts';
import { hasOrganization, keyOf } from './organization-names.ts';
import { joinOutvoted } from './outvoted.ts';
import { haveOtherMembers, type Series, seriesOf } from './series.ts';
import { joinSpellings } from './spellings.ts';
import { joinStrays } from './strays.ts';

interface Name {
  readonly text: string;
  readonly isSupplied: boolean;
  /** Printed in one document only, so it may be a venue or an auditor that was taken for the organization. */
  readonly isDoubtful: boolean;
}

/** What can contradict a match. */
interface Identity {
  readonly names: readonly Name[];
  readonly series: Series | null;
}

type Link = Match & { readonly byMembers: boolean };

export function groupOrganizations(meetings: readonly Signature[], reasons: Reasons): Signature[][] {
  const byName = [...Map.groupBy(meetings, (meeting) => keyOf(meeting) || meeting.id).values()];
  const isTypical = typicalityTest(byName);
  const links = [...candidatePairs(byName).flatMap(linkOf)].filter(({ pair }) => pair.every(isTypical));
  const byMembers = mergeGroups(
    byName,
    links.filter((link) => link.byMembers),
    { nameOf: (group) => identityOf(group, null), conflicts },
    reasons,
  );
  // A document that lists nobody must not join two boards that use one template.
  const byTemplate = mergeGroups(
    byMembers,
    [...links.filter((link) => !link.byMembers), ...shortenedNames(byName), ...boundTogether(meetings)],
    { nameOf: (group) => identityOf(group, group.length > 1 ? seriesOf(group) : null), conflicts },
    reasons,
  );
  const byRun = joinSpellings(joinOutvoted(byTemplate, reasons), reasons);
  // The files that join a series bring members and file names by which others can follow.
  return joinStrays(joinStrays(byRun, reasons), reasons);
}

/** A meeting that resembles no other with its name may have the wrong one, so it links no others to that name. */
function typicalityTest(groups: readonly (readonly Signature[])[]): (meeting: Signature) => boolean {
  const places = new Map(groups.flatMap((group) => group.map((meeting, at) => [meeting, { group, at }] as const)));
  return (meeting) => {
    const { group = [], at = 0 } = places.get(meeting) ?? {};
    if (group.length <= 2 || meeting.supplied.organization) return true;
    const near = group.slice(Math.max(0, at - rules.sampledMeetings), at + rules.sampledMeetings);
    return near.some((other) => {
      const evidence = other === meeting ? null : evidenceOf(meeting, other);
      return evidence?.sharesMembers || evidence?.sameTemplate;
    });
  };
}

/** A minute book rarely repeats whose it is. If it names several organizations, the other meetings join none of them. */
function boundTogether(meetings: readonly Signature[]): Match[] {
  const volumes = Map.groupBy(meetings, ({ volume }) => volume);
  volumes.delete(null);
  return [...volumes.values()].flatMap((bound) => {
    const named = bound.filter(hasOrganization);
    const unnamed = bound.filter((meeting) => !hasOrganization(meeting));
    const anchor = new Set(named.map(keyOf)).size === 1 ? named[0] : unnamed[0];
    return anchor
      ? unnamed.map((meeting): Match => ({ pair: [anchor, meeting], strength: 0, reason: 'same volume' }))
      : [];
  });
}

/** "Elm Creek" and "Elm Creek Association" need only a body in common, because members and templates change over decades. */
function shortenedNames(groups: readonly (readonly Signature[])[]): Match[] {
  const byName = Map.groupBy(groups, ([first]) => distinctiveName(first?.organization ?? ''));
  byName.delete('');
  return [...byName.values()].flatMap((spellings) => {
    const recurring = spellings.filter((group) => group.length > 1);
    const [group = [], others = [], third] = recurring.length >= 2 ? recurring : spellings;
    // With a third name, it is unclear which of two the short one means.
    if (third !== undefined) return [];
    const pairs = sampleOf(group).flatMap((one) => sampleOf(others).map((other) => [one, other] as const));
    const pair = pairs.find(([one, other]) => mayBeSameBody(one, other));
    return pair === undefined ? [] : [{ pair, strength: 0, reason: 'shortened organization name, same body' }];
  });
}

function identityOf(group: readonly Signature[], series: Series | null): Identity | null {
  const names = [...Map.groupBy(group.filter(hasOrganization), keyOf).values()].map((same): Name => {
    const isSupplied = same.some(({ supplied }) => supplied.organization);
    return { text: same[0]?.organization ?? '', isSupplied, isDoubtful: !isSupplied && same.length === 1 };
  });
  return names.length === 0 && series === null ? null : { names, series };
}

function conflicts(one: Identity, other: Identity): boolean {
  if (one.names.length > 0 && other.names.length > 0)
    return trusted(one).some((name) => trusted(other).some((second) => namesConflict(name, second)));
  if (one.series === null || other.series === null || one.series.bodies.isDisjointFrom(other.series.bodies))
    return false;
  const volumes = new Set(one.series.meetings.flatMap(({ volume }) => volume ?? []));
  return (
    !other.series.meetings.some(({ volume }) => volumes.has(volume ?? '')) && haveOtherMembers(one.series, other.series)
  );
}

/** A doubtful name does not speak for a group that has a better one. */
function trusted({ names }: Identity): readonly Name[] {
  return names.some(({ isDoubtful }) => !isDoubtful) ? names.filter(({ isDoubtful }) => !isDoubtful) : names;
}

function namesConflict(one: Name, other: Name): boolean {
  if (one.isSupplied && other.isSupplied) return true;
  const relation = compareOrganizations(one.text, other.text);
  return relation === 'related' || (relation === 'unrelated' && !one.isDoubtful && !other.isDoubtful);
}

function linkOf(pair: Match['pair']): Link[] {
  const [one, other] = pair;
  const { sharesMembers, sameMembers, sameTemplate, otherMembers, isCopy, strength } = evidenceOf(one, other);
  const because = (reason: string): Link[] => [{ pair, reason, strength, byMembers: sharesMembers }];
  const areNamed = hasOrganization(one) && hasOrganization(other);
  if (!areNamed && !otherMembers && one.extractKey !== null && one.extractKey === other.extractKey)
    return because('extracts with the same header');
  if (!sharesMembers && !sameTemplate) return [];
  const basis = sharesMembers ? 'shared members' : 'same template';
  if (!areNamed) return mayBeSameBody(one, other) || isCopy || (sharesMembers && sameTemplate) ? because(basis) : [];
  if (compareOrganizations(one.organization ?? '', other.organization ?? '') === 'similar')
    return because(`similar organization name, ${basis}`);
  // Two companies with one board hold their meetings on one day.
  return sameMembers && sameTemplate && one.date !== other.date && mayBeSameBody(one, other)
    ? because('another organization name, but the same members and template')
    : [];
}
