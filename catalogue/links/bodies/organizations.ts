// Groups meetings into organizations, although their names are abbreviated, misread or missing.

import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { type Match, mergeGroups, type Reasons } from './clusters.ts';
import { candidatePairs, type Evidence, evidenceOf, sampleOf } from './evidence.ts';
import { bodyName, compareBodies, compareOrganizations, distinctiveName, organizationKey } from './name-similarity.ts';

interface Name {
  readonly text: string;
  readonly isSupplied: boolean;
  /** Printed in one document only, so it may be a venue or an auditor that was taken for the organization. */
  readonly isDoubtful: boolean;
}

const keyOf = ({ organization, supplied }: Signature): string =>
  organizationKey(organization ?? '') || (supplied.organization ? slug(organization ?? '') : '');

export const hasOrganization = (meeting: Signature): boolean => keyOf(meeting) !== '';

export function groupOrganizations(meetings: readonly Signature[], reasons: Reasons): Signature[][] {
  const groups = [...Map.groupBy(meetings, (meeting) => keyOf(meeting) || meeting.id).values()];
  const matches = [...candidatePairs(groups).flatMap(matchOf), ...shortenedNames(groups), ...boundTogether(meetings)];
  return mergeGroups(groups, matches, { nameOf, conflicts }, reasons);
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
  return [...byName.values()].flatMap(([group = [], others = [], third]) => {
    // With a third name, it is unclear which of two the short one means.
    if (third !== undefined) return [];
    const pairs = sampleOf(group).flatMap((one) => sampleOf(others).map((other) => [one, other] as const));
    const pair = pairs.find(([one, other]) => isSameBody(one, other));
    return pair === undefined ? [] : [{ pair, strength: 0, reason: 'shortened organization name, same body' }];
  });
}

function nameOf(group: readonly Signature[]): Name | null {
  const text = group.find(hasOrganization)?.organization;
  const isSupplied = group.some(({ supplied }) => supplied.organization);
  return text ? { text, isSupplied, isDoubtful: !isSupplied && group.length === 1 } : null;
}

function conflicts(one: Name, other: Name): boolean {
  if (one.isSupplied && other.isSupplied) return true;
  const relation = compareOrganizations(one.text, other.text);
  return relation === 'related' || (relation === 'unrelated' && !one.isDoubtful && !other.isDoubtful);
}

function matchOf(pair: Match['pair']): Match[] {
  const evidence = evidenceOf(...pair);
  const reason = reasonOf(pair, evidence);
  return reason === null ? [] : [{ pair, reason, strength: evidence.strength }];
}

function reasonOf([one, other]: Match['pair'], evidence: Evidence): string | null {
  const { sharesMembers, sameMembers, sameTemplate, otherMembers, isCopy } = evidence;
  const areNamed = hasOrganization(one) && hasOrganization(other);
  if (!areNamed && !otherMembers && one.extractKey !== null && one.extractKey === other.extractKey)
    return 'extracts with the same header';
  if (!sharesMembers && !sameTemplate) return null;
  const basis = sharesMembers ? 'shared members' : 'same template';
  if (!areNamed) return isSameBody(one, other) || isCopy || (sharesMembers && sameTemplate) ? basis : null;
  if (compareOrganizations(one.organization ?? '', other.organization ?? '') === 'similar')
    return `similar organization name, ${basis}`;
  // Two companies with one board hold their meetings on one day.
  return sameMembers && sameTemplate && one.date !== other.date && isSameBody(one, other)
    ? 'another organization name, but the same members and template'
    : null;
}

function isSameBody(one: Signature, other: Signature): boolean {
  if (one.body === null || other.body === null) return true;
  const organization = one.organization ?? other.organization;
  return (
    compareBodies(bodyName(one.body, organization), bodyName(other.body, organization), one.language) === 'variant'
  );
}
