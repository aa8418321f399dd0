// Resolves all meetings to organizations and bodies, and names them.
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { groupBodies } from './bodies.ts';
import type { Reasons } from './clusters.ts';
import { continuedReason } from './continued.ts';
import { respelled } from './misread.ts';
import { isKindOfMeeting, withoutVaryingKind } from './name-similarity.ts';
import { bestName, hasOrganization, nameOfOrganization } from './organization-names.ts';
import { groupOrganizations } from './organizations.ts';
import type { EditsOf } from './volumes.ts';

export interface Body {
  readonly id: string;
  readonly scope: string;
  readonly organization: string | null;
  readonly organizationReason: string;
  readonly name: string;
  readonly meetings: readonly Signature[];
}

export interface Resolution {
  readonly meetings: readonly Signature[];
  readonly bodies: readonly Body[];
  /** By meeting id, including meetings that have an organization but no body. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly reasons: Reasons;
  /** By meeting id: the edit that confirmed its organization, and the currency that it gave. */
  readonly answers: ReadonlyMap<string, { readonly number: number; readonly currency: string | null }>;
}

/** Length of the document id prefix that distinguishes unnamed organizations. */
const idDigits = 12;

/** The name of a series of meetings that never prints one. */
export const unnamedBody = 'Unnamed body';

export function resolveBodies(meetings: readonly Signature[], editsOf: EditsOf): Resolution {
  const reasons: Reasons = new Map();
  const scopes = new Map<string, string>();
  const printed = new Map(meetings.map((meeting) => [meeting.id, meeting]));
  const bodies = groupOrganizations(respelled(meetings, 'organization', editsOf), reasons).flatMap((group) => {
    const { name, reason } = nameOfOrganization(group);
    const groups = groupBodies(respelled(group, 'body', editsOf), name, reasons, editsOf);
    const scope = name === null ? unnamedScope(groups) : slug(name);
    if (scope === undefined) return [];
    for (const { id } of group) scopes.set(id, scope);
    return groups.map((members) => ({
      id:
        name === null
          ? unnamedId(members)
          : `${scope}/${shortestSlug(members.filter(({ id }) => reasons.get(id) !== continuedReason))}`,
      scope,
      organization: name ?? genericName(group),
      organizationReason: reason,
      name: nameOfBody(members),
      meetings: members.map((meeting) => printed.get(meeting.id) ?? meeting),
    }));
  });
  return { meetings, bodies: withUniqueIds(bodies), scopes, reasons, answers: new Map() };
}

/** Numbers the later ones of equal ids. No slug contains a dot. */
function withUniqueIds(bodies: readonly Body[]): Body[] {
  return [...Map.groupBy(bodies, ({ id }) => id).values()].flatMap((same) =>
    same.map((body, index) => (index === 0 ? body : { ...body, id: `${body.id}.${index + 1}` })),
  );
}

/** A name such as "Homeowners Association" links nothing, but is still shown if most meetings print it. */
function genericName(meetings: readonly Signature[]): string | null {
  const generic = meetings.filter((meeting) => meeting.organization !== null && !hasOrganization(meeting));
  return 2 * generic.length >= meetings.length ? bestName(generic, 'organization') : null;
}

/** The name stands for all meetings, so it must not call an ordinary one extraordinary. */
function nameOfBody(meetings: readonly Signature[]): string {
  if (meetings.some(({ supplied }) => supplied.body)) return bestName(meetings, 'body') ?? '';
  const naming = namingMeetings(meetings);
  const spellings = [...new Set(naming.flatMap(({ body }) => body ?? []))];
  return withoutVaryingKind(bestName(naming, 'body') ?? unnamedBody, spellings);
}

/** The meetings whose spelling may name the body. In a series, a spelling that is printed once may not. */
function namingMeetings(meetings: readonly Signature[]): readonly Signature[] {
  const printed = meetings.filter(({ body }) => slug(body ?? '') !== '');
  const proper = printed.filter(({ body, supplied }) => supplied.body || !isKindOfMeeting(body ?? ''));
  const [only, second] = proper;
  const isOutvoted = second === undefined && meetings.length > rules.series && !only?.supplied.body && !only?.volume;
  const naming = proper.length === 0 || isOutvoted ? printed.filter((meeting) => meeting !== only) : proper;
  const spellings = [...Map.groupBy(naming, ({ body }) => slug(body ?? '')).values()];
  const isSeries = spellings.some((same) => same.length >= rules.series);
  return spellings.flatMap((same) => (!isSeries || same.length > 1 || same[0]?.supplied.body ? same : []));
}

function shortestSlug(meetings: readonly Signature[]): string {
  const slugs = [...new Set(namingMeetings(meetings).flatMap(({ body }) => body ?? []))].map(slug);
  return slugs.sort().sort((one, other) => one.length - other.length)[0] ?? slug(unnamedBody);
}

/** The id of one of its bodies, and of a series if it has one, so that an odd document does not change it. */
function unnamedScope(bodies: readonly (readonly Signature[])[]): string | undefined {
  const series = bodies.filter((meetings) => meetings.length >= rules.series);
  return (series.length > 0 ? series : bodies).map(unnamedId).sort()[0];
}

function unnamedId(meetings: readonly Signature[]): string {
  const plain = namingMeetings(meetings).filter((meeting) => !hasOrganization(meeting));
  const ids = (plain.length > 0 ? plain : meetings).map(({ id }) => id.slice(0, idDigits));
  return `-/${shortestSlug(meetings)}/${ids.sort()[0]}`;
}
