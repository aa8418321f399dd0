// Resolves all meetings to organizations and bodies, and names them.
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { groupBodies } from './bodies.ts';
import type { Reasons } from './clusters.ts';
import { type AreSeparated, organizationsOf } from './delivery.ts';
import { domainsOf } from './domains.ts';
import { folderReason } from './folder-series.ts';
import { type FolderOf, foldersOf } from './folders.ts';
import { jointReason, withJointMeetings } from './joint.ts';
import { respelled, withoutSlips } from './misread.ts';
import { isKindOfMeeting, isTemplateText, withoutVaryingKind } from './name-similarity.ts';
import { bestName, hasOrganization, nameOfOrganization, type OrganizationName } from './organization-names.ts';
import { continuedReason } from './same-series.ts';
import { isOfMinority } from './unnamed-meetings.ts';
import { withUsableNames } from './usable-names.ts';
import type { EditsOf } from './volumes.ts';
import { writtenName } from './written-names.ts';

export interface Body {
  readonly id: string;
  readonly scope: string;
  readonly organization: string | null;
  readonly organizationReason: string;
  readonly name: string;
  /** A user has given or confirmed the name. */
  readonly isNameGiven?: boolean | undefined;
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
  /** By the id of a joint meeting: a meeting of each of its other bodies. */
  readonly joint: ReadonlyMap<string, readonly Signature[]>;
}

/** Length of the document id prefix that distinguishes unnamed organizations. */
export const idDigits = 12;

/** The name of a series of meetings that never prints one. */
export const unnamedBody = 'Unnamed body';

/** How the meetings of one organization are filed, by their ids. It survives JSON. */
interface FiledGroup {
  readonly scope: string | null;
  readonly meetings: readonly string[];
  readonly bodies: readonly (Omit<Body, 'meetings'> & { readonly meetings: readonly string[] })[];
  readonly reasons: readonly (readonly [id: string, reason: string])[];
  readonly joint: readonly (readonly [id: string, others: readonly string[]])[];
}

/**
 * Returns what `file` does, or what it did for the same documents, edits and `context`. It must survive JSON. Of a
 * stored signature, only the date can change without its document.
 */
export type Recall = <Filed>(group: readonly Signature[], context: unknown, file: () => Filed) => Filed;

const afresh: Recall = (_group, _context, file) => file();

export function resolveBodies(
  meetings: readonly Signature[],
  editsOf: EditsOf,
  areSeparated: AreSeparated,
  recall: Recall = afresh,
): Resolution {
  const domains = domainsOf(meetings);
  const groups = domains.flatMap((domain) =>
    (domains.length > 1 ? recall : afresh)(
      domain,
      domain.map(({ date }) => date),
      () => fileDomain(domain, editsOf, areSeparated, recall),
    ),
  );
  const printed = new Map(meetings.map((meeting) => [meeting.id, meeting]));
  const printedOf = (ids: readonly string[]): Signature[] => ids.flatMap((id) => printed.get(id) ?? []);
  const bodies = groups.flatMap((group) =>
    group.bodies.map((body) => ({ ...body, meetings: printedOf(body.meetings) })),
  );
  return {
    meetings,
    bodies: withUniqueIds(bodies),
    scopes: new Map(groups.flatMap(({ scope, meetings }) => (scope === null ? [] : meetings.map((id) => [id, scope])))),
    reasons: new Map(groups.flatMap(({ reasons }) => reasons)),
    answers: new Map(),
    joint: new Map(groups.flatMap(({ joint }) => joint.map(([id, others]) => [id, printedOf(others)]))),
  };
}

function fileDomain(
  meetings: readonly Signature[],
  editsOf: EditsOf,
  areSeparated: AreSeparated,
  recall: Recall,
): FiledGroup[] {
  const reasons: Reasons = new Map();
  const folderOf = foldersOf(meetings);
  const usable = withUsableNames(meetings, editsOf);
  const groups = organizationsOf(respelled(usable, 'organization', editsOf), folderOf, areSeparated, reasons);
  return groups.map((group) => {
    const given = group.flatMap(({ id }) => (reasons.has(id) ? [[id, String(reasons.get(id))] as const] : []));
    const file = (): FiledGroup => fileGroup(group, new Map(given), folderOf, editsOf);
    return (groups.length > 1 ? recall : afresh)(group, [group, given, group.map(folderOf)], file);
  });
}

function fileGroup(group: readonly Signature[], reasons: Reasons, folderOf: FolderOf, editsOf: EditsOf): FiledGroup {
  const organization = nameOfOrganization(group);
  const found = withJointMeetings(respelled(group, 'body', editsOf), organization.name, folderOf, editsOf);
  const parts = groupBodies(found.meetings, organization.name, reasons, editsOf, folderOf);
  const named = namedBodies(group, parts, organization, reasons);
  for (const id of found.others.keys()) reasons.set(id, jointReason);
  const idsOf = (meetings: readonly Signature[]): string[] => meetings.map(({ id }) => id);
  return {
    scope: named?.scope ?? null,
    meetings: idsOf(group),
    bodies: (named?.bodies ?? []).map((body) => ({ ...body, meetings: idsOf(body.meetings) })),
    reasons: [...reasons],
    joint: Array.from(found.others, ([id, others]) => [id, idsOf(others)]),
  };
}

/** Names the `parts` of an organization's meetings. Null if it has neither a name nor a body. */
export function namedBodies(
  group: readonly Signature[],
  parts: readonly (readonly Signature[])[],
  { name, reason }: OrganizationName,
  reasons: Reasons = new Map(),
): { scope: string; bodies: Body[] } | null {
  const scope = name === null ? unnamedScope(parts) : slug(name);
  if (scope === undefined) return null;
  const printed = name ?? genericName(group);
  const organization = printed === null || reason === 'supplied' ? printed : writtenName(printed, group);
  const bodies = parts.map((meetings) => {
    // A body keeps its id when it takes in another name.
    const own = meetings.filter(({ id }) => ![continuedReason, folderReason].includes(reasons.get(id) ?? ''));
    const id = name === null ? unnamedId(meetings) : `${scope}/${shortestSlug(own)}`;
    return { id, scope, organization, organizationReason: reason, name: nameOfBody(meetings), meetings };
  });
  return { scope, bodies };
}

/** Numbers the later ones of equal ids. No slug contains a dot. */
export function withUniqueIds(bodies: readonly Body[]): Body[] {
  return [...Map.groupBy(bodies, ({ id }) => id).values()].flatMap((same) =>
    same.map((body, index) => (index === 0 ? body : { ...body, id: `${body.id}.${index + 1}` })),
  );
}

/** A name such as "Homeowners Association" links nothing, but is still shown if most meetings print it. */
function genericName(meetings: readonly Signature[]): string | null {
  const generic = meetings.filter(
    (meeting) => meeting.organization !== null && !isTemplateText(meeting.organization) && !hasOrganization(meeting),
  );
  return 2 * generic.length >= meetings.length ? bestName(generic, 'organization') : null;
}

/** The name stands for all meetings, so it must not call an ordinary one extraordinary. */
function nameOfBody(meetings: readonly Signature[]): string {
  if (meetings.some(({ supplied }) => supplied.body)) return bestName(meetings, 'body') ?? '';
  const naming = namingMeetings(meetings);
  // Initials say nothing of the kind of meeting.
  const spellings = [...new Set(naming.flatMap(({ body }) => body ?? []))].filter(
    (name) => !/^\p{Lu}{2,4}$/u.test(name),
  );
  return writtenName(withoutVaryingKind(bestName(naming, 'body') ?? unnamedBody, spellings), meetings);
}

/** The meetings whose spelling may name the body. In a series, a spelling that is printed once may not. */
function namingMeetings(meetings: readonly Signature[]): readonly Signature[] {
  const printed = withoutSlips(meetings.filter(({ body }) => slug(body ?? '') !== ''));
  const proper = printed.filter(({ body, supplied }) => supplied.body || !isKindOfMeeting(body ?? ''));
  const [only, second] = proper;
  const isAlone = second === undefined && meetings.length > rules.series && !only?.supplied.body && !only?.volume;
  const isOutvoted =
    isAlone ||
    isOfMinority(
      proper,
      meetings.filter(({ body }) => isKindOfMeeting(body ?? '')),
    );
  const naming = proper.length === 0 || isOutvoted ? printed.filter((meeting) => !proper.includes(meeting)) : proper;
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
