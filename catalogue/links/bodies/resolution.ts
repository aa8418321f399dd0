// Resolves all meetings to organizations and bodies, and names them.
import { byFrequency } from '../frequency.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { groupBodies } from './bodies.ts';
import type { Reasons } from './clusters.ts';
import { withoutVaryingKind } from './name-similarity.ts';
import { groupOrganizations, hasOrganization } from './organizations.ts';
import type { EditsOf } from './volumes.ts';

export interface Body {
  readonly id: string;
  readonly scope: string;
  readonly organization: string | null;
  readonly name: string;
  readonly meetings: readonly Signature[];
}

export interface Resolution {
  readonly bodies: readonly Body[];
  /** By meeting id, including meetings that have an organization but no body. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly reasons: Reasons;
}

/** Length of the document id prefix that distinguishes unnamed organizations. */
const idDigits = 12;

export function resolveBodies(meetings: readonly Signature[], editsOf: EditsOf): Resolution {
  const reasons: Reasons = new Map();
  const scopes = new Map<string, string>();
  const bodies = groupOrganizations(meetings, reasons).flatMap((group) => {
    const name = bestName(group.filter(hasOrganization), 'organization');
    const groups = groupBodies(group, name, reasons, editsOf);
    const scope = name === null ? groups.map(unnamedId).sort()[0] : slug(name);
    if (scope === undefined) return [];
    for (const { id } of group) scopes.set(id, scope);
    return groups.map((members) => ({
      id: name === null ? unnamedId(members) : `${scope}/${shortestSlug(members)}`,
      scope,
      organization: name ?? bestName(group, 'organization'),
      name: nameOfBody(members),
      meetings: members,
    }));
  });
  return { bodies: withUniqueIds(bodies), scopes, reasons };
}

/** Numbers the later ones of equal ids. No slug contains a dot. */
function withUniqueIds(bodies: readonly Body[]): Body[] {
  return [...Map.groupBy(bodies, ({ id }) => id).values()].flatMap((same) =>
    same.map((body, index) => (index === 0 ? body : { ...body, id: `${body.id}.${index + 1}` })),
  );
}

/** The most frequent supplied name, otherwise the most frequent printed one. Scans count half. */
function bestName(meetings: readonly Signature[], field: 'organization' | 'body'): string | null {
  const supplied = meetings.filter((meeting) => meeting.supplied[field]);
  const votes = supplied.length > 0 ? supplied : [...meetings, ...meetings.filter(({ isScan }) => !isScan)];
  return byFrequency(votes.flatMap((meeting) => meeting[field] ?? []))[0] ?? null;
}

/** The name stands for all meetings, so it must not call an ordinary one extraordinary. */
function nameOfBody(meetings: readonly Signature[]): string {
  const name = bestName(meetings, 'body') ?? '';
  if (meetings.some(({ supplied }) => supplied.body)) return name;
  return withoutVaryingKind(name, [...new Set(meetings.flatMap(({ body }) => body ?? []))]);
}

function shortestSlug(meetings: readonly Signature[]): string {
  const slugs = [...new Set(meetings.flatMap(({ body }) => body ?? []))].map(slug).filter((text) => text !== '');
  return slugs.sort().sort((one, other) => one.length - other.length)[0] ?? '';
}

function unnamedId(meetings: readonly Signature[]): string {
  return `-/${shortestSlug(meetings)}/${meetings.map(({ id }) => id.slice(0, idDigits)).sort()[0]}`;
}
