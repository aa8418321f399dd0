// Chooses the name of an organization from those that its meetings print.
import { byFrequency, mostFrequent } from '../frequency.ts';
import { nameWords, slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { sampleOf } from './evidence.ts';
import { memberKey } from './members.ts';
import {
  addsAddress,
  compareOrganizations,
  mayBePerson,
  organizationKey,
  statesKind,
  withoutJurisdictions,
} from './name-similarity.ts';

export interface OrganizationName {
  readonly name: string | null;
  readonly reason: string;
}

/** Equal for meetings that print the same name. Empty if a meeting prints none that identifies an organization. */
export const keyOf = ({ organization, supplied }: Signature): string =>
  organizationKey(organization ?? '') || (supplied.organization ? slug(organization ?? '') : '');

export const hasOrganization = (meeting: Signature): boolean => keyOf(meeting) !== '';

/** It prints no organization, and too few people to be compared with other minutes. */
export const isBare = (meeting: Signature): boolean =>
  !hasOrganization(meeting) && meeting.members().keys.size < rules.sharedMembers;

/** Unknown is better than a name that only an outlying record prints. */
export function nameOfOrganization(meetings: readonly Signature[]): OrganizationName {
  const supplied = meetings.filter((meeting) => meeting.supplied.organization);
  if (supplied.length > 0) return { name: bestName(supplied, 'organization'), reason: 'supplied' };
  const named = withoutAuthors(meetings).filter(hasOrganization);
  const best = withoutDepartment(supportedNames(named, meetings), named);
  if (best !== undefined) {
    const bare = printedNames(named, 'organization').find((name) => addsAddress(best, name));
    return { name: bare ?? best, reason: 'printed' };
  }
  const inferred = nameFromBodyPrefixes(meetings);
  if (inferred !== null) return { name: inferred, reason: 'inferred from the text and the meeting place' };
  return { name: null, reason: named.length > 0 ? 'too few meetings print a name' : 'no name is printed' };
}

/** A paper's letterhead may be its author's. It names the minutes beside it only if it states a kind, or they print it too. */
function withoutAuthors(meetings: readonly Signature[]): readonly Signature[] {
  const inMinutes = new Set(meetings.flatMap((one) => (one.isPaper ? [] : keyOf(one))));
  return meetings.filter(
    (one) => inMinutes.size === 0 || inMinutes.has(keyOf(one)) || !mayBePerson(one.organization ?? ''),
  );
}

/** The first name, unless it is that of one body, as in "Elm Library [Board]", and others print "Town of Elm". */
function withoutDepartment([first, ...rest]: readonly string[], named: readonly Signature[]): string | undefined {
  const bodyUnder = (name: string): string =>
    mostFrequent(
      named.flatMap(({ organization, body }) => (organization === name ? slug(body ?? '') : [])),
      '',
    );
  if (first === undefined || statesKind(first) || !bodyUnder(first).includes(slug(first))) return first;
  const isRegular = (name: string): boolean =>
    named.filter(({ organization }) => organization === name).length >= Math.max(2, rules.namingPart * named.length);
  return rest.find((name) => statesKind(name) && isRegular(name) && bodyUnder(name) !== bodyUnder(first)) ?? first;
}

/** The most frequent first. */
function supportedNames(named: readonly Signature[], all: readonly Signature[]): string[] {
  const names = printedNames(named, 'organization');
  if (all.length <= rules.series) return names;
  const volumes = Map.groupBy(all, ({ volume }) => volume);
  const votesOf = ({ volume, opensFile }: Signature): number => {
    const bound = volume === null ? 1 : (volumes.get(volume)?.length ?? 1);
    return opensFile && bound >= rules.volumeMeetings ? bound : 1;
  };
  const spellings = Map.groupBy(named, ({ organization }) => organization ?? '');
  const isMember = (name: string): boolean =>
    nameWords(name).length > 1 &&
    sampleOf(all).filter((meeting) => memberKey(name).some((key) => meeting.members().keys.has(key))).length >
      sampleOf(all).length / 2;
  return names.slice(0, rules.neighbours).filter((name) => {
    const votes = [...spellings]
      .flatMap(([spelling, meetings]) => (compareOrganizations(name, spelling) === 'similar' ? meetings : []))
      .reduce((sum, meeting) => sum + votesOf(meeting), 0);
    // Beside minutes that print hardly anything, one letterhead is all that can be expected.
    const least =
      statesKind(name) && names.length === 1 && all.every((one) => hasOrganization(one) || isBare(one)) ? 1 : 2;
    return votes >= Math.max(least, rules.namingPart * all.length) && !isMember(name);
  });
}

/** The text also names the neighbours' councils, so a name counts only if the venue or the folder has it, and it clearly leads. */
function nameFromBodyPrefixes(meetings: readonly Signature[]): string | null {
  if (meetings.length < rules.series) return null;
  const mentions = meetings.flatMap((meeting) =>
    meeting.bodyPrefixes().map((name) => ({ name, place: slug(name.slice(0, -(meeting.body ?? '').length)) })),
  );
  // The folder of a downloaded file is the title of the page that lists it.
  const locations = meetings.map(({ location, folder }) => `-${slug(location ?? '')}-${slug(folder)}-`);
  const [first = [], second = []] = [...Map.groupBy(mentions, ({ place }) => place)]
    .filter(([, found]) => found.length >= Math.max(rules.series, rules.namingPart * meetings.length))
    .filter(([place]) => locations.filter((location) => location.includes(`-${place}-`)).length >= 2)
    .map(([, found]) => found.map(({ name }) => name))
    .sort((one, other) => other.length - one.length);
  return first.length >= 2 * second.length ? (byFrequency(first)[0] ?? null) : null;
}

/** The most frequent supplied name, otherwise the most frequent printed one. */
export function bestName(meetings: readonly Signature[], field: 'organization' | 'body'): string | null {
  const supplied = meetings.filter((meeting) => meeting.supplied[field]);
  return (
    (supplied.length > 0
      ? byFrequency(supplied.flatMap((one) => one[field] ?? []))
      : printedNames(meetings, field))[0] ?? null
  );
}

/** The most frequent first. Scans count half. */
function printedNames(meetings: readonly Signature[], field: 'organization' | 'body'): string[] {
  const votes = [...meetings, ...meetings.filter(({ isScan }) => !isScan)];
  const names = votes.flatMap((meeting) => meeting[field] ?? []);
  return byFrequency(field === 'organization' ? names.map((name) => withoutJurisdictions(name)) : names);
}
