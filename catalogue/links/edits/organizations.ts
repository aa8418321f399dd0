// Replays a user's answer to "Whose minutes are these?", which is also the default for later deliveries.
import { givenByUser } from '../../tables/meetings.ts';
import { isAssembly, isKindOfMeeting, organizationKey } from '../bodies/name-similarity.ts';
import { type Body, type Resolution, unnamedBody } from '../bodies/resolution.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { filedUnder, movedTo, spellingOf } from './filing.ts';
import { documentAnchor, type LinkEdit, type Numbered, type OrganizationEdit } from './repository.ts';

type Edit = Numbered<OrganizationEdit>;

/** A name that its meetings never print more confidently than this may be a mention in passing. */
const clearName = 0.5;

export const isPlaceholder = (name: string): boolean => name === unnamedBody || isKindOfMeeting(name);

export function withOrganization(resolution: Resolution, edit: Edit, all: readonly LinkEdit[]): Resolution {
  if (edit.action === 'file') return withSeries(resolution, edit);
  const members = membersOf(resolution, edit, all);
  if (members.size === 0) return resolution;
  const answers = new Map(resolution.answers);
  for (const { id } of members) answers.set(id, { number: edit.number, currency: edit.currency ?? null });
  const home = homeOf(resolution, members, edit);
  let next = movedTo({ ...resolution, answers }, members, home);
  const ownBodies = (): Body[] => next.bodies.filter(({ scope }) => scope === home.scope);
  const placed = new Set(ownBodies().flatMap(({ meetings }) => meetings));
  const unclear = new Set([
    ...members.difference(placed),
    ...ownBodies()
      .flatMap(({ name, meetings }) => withoutClearBody(name, meetings))
      .filter(({ id }) => !/^(?:merged|split|filed) by a user$/u.test(next.reasons.get(id) ?? '')),
  ]);
  const renamed = (edit.names ?? []).map((name, at) => {
    const [documents, spellings] = [new Set(edit.targets[at + 1]?.documents), new Set(edit.targets[at + 1]?.spellings)];
    const isMeant = (one: Signature): boolean =>
      documents.has(documentAnchor(one.id)) && spellings.has(spellingOf(one));
    return { name, meetings: ownBodies().flatMap(({ meetings }) => (meetings.some(isMeant) ? meetings : [])) };
  });
  for (const { name, meetings } of renamed)
    next = filedUnder(next, new Set(meetings), { ...home, name }, 'named by a user');
  const name = edit.name ?? (placed.size === 0 && edit.organization !== undefined ? unnamedBody : undefined);
  if (name === undefined) return next;
  // A name that one meeting prints did not name its whole series. That meeting keeps it when the others leave.
  const outvoted = ownBodies().flatMap((body) =>
    isPlaceholder(body.name) && !edit.names?.includes(body.name) ? body.meetings : [],
  );
  for (const one of new Set(outvoted).difference(unclear))
    if (one.body !== null) next = filedUnder(next, new Set([one]), { ...home, name: one.body });
  return filedUnder(next, unclear, { ...home, name }, 'the default that a user gave');
}

/**
 * The meetings of a body that do not say whose they are. Those in a series that mostly prints its name belong to it,
 * unless it is a members' assembly, whose minutes often list only the board.
 */
export function withoutClearBody(name: string, meetings: readonly Signature[]): Signature[] {
  const named = meetings.filter(({ body, supplied }) => body !== null && (supplied.body || !isKindOfMeeting(body)));
  if (!named.some(({ bodyConfidence }) => bodyConfidence >= clearName)) return [...meetings];
  const clear = new Set(named.filter(({ bodyConfidence }) => !isAssembly(name) || bodyConfidence >= clearName));
  return 2 * clear.size > meetings.length && !isAssembly(name) ? [] : meetings.filter((one) => !clear.has(one));
}

/** The documents that the user answered for, those that are linked to them, and later ones that name no organization. */
function membersOf({ meetings, bodies, scopes }: Resolution, edit: Edit, all: readonly LinkEdit[]): Set<Signature> {
  const [own, spellings] = [new Set(edit.targets[0]?.documents), new Set(edit.targets[0]?.spellings)];
  const keyOf = (name: string): string => organizationKey(name) || slug(name);
  const isSameName = (name: string | null | undefined): boolean =>
    !!name && keyOf(name) === keyOf(edit.organization ?? '');
  const rivals = all
    .flatMap((other) =>
      other.action === 'confirm' && !isSameName(other.organization) ? other.targets.slice(0, 1) : [],
    )
    .filter(({ documents }) => !documents.some((document) => own.has(document)));
  const foreign = new Set([...(edit.others ?? []), ...rivals.flatMap(({ documents }) => documents)]);
  const bodyOf = new Map(bodies.flatMap((body) => body.meetings.map((meeting) => [meeting, body] as const)));
  const isOwn = (one: Signature): boolean =>
    own.has(documentAnchor(one.id)) && (!one.supplied.organization || spellings.has(spellingOf(one)));
  const isForeign = ({ id }: Signature): boolean => foreign.has(documentAnchor(id));
  const groups = Map.groupBy(meetings, (one) => bodyOf.get(one)?.scope ?? scopes.get(one.id) ?? `-/${one.id}`);
  const {
    linked = [],
    unnamed = [],
    other = [],
  } = Object.groupBy(groups, ([scope, group]) => {
    const hasName = group.some((one) => isSameName(bodyOf.get(one)?.organization ?? one.organization));
    if (hasName || group.filter(isOwn).length > group.filter(isForeign).length) return 'linked';
    const isGiven = group.some((one) => bodyOf.get(one)?.organizationReason === givenByUser);
    return scope.startsWith('-/') && !isGiven && !group.some(isForeign) ? 'unnamed' : 'other';
  });
  const meetingsIn = (found: typeof linked): Signature[] => found.flatMap(([, group]) => group);
  // In an archive of many organizations, a file without a name could be anyone's.
  const isDefault = rivals.length === 0 && meetingsIn(linked).length > meetingsIn(other).length;
  const followers = meetingsIn(isDefault ? [...linked, ...unnamed] : linked).filter(
    (one) =>
      !isForeign(one) && (!one.supplied.organization || isSameName(one.organization) || spellings.has(spellingOf(one))),
  );
  return new Set([...meetings.filter(isOwn), ...followers]);
}

/** The organization keeps the scope that most of its meetings have, and thereby its ids, unless others share that scope. */
function homeOf(
  { meetings, bodies, scopes }: Resolution,
  members: ReadonlySet<Signature>,
  edit: Edit,
): Pick<Body, 'scope' | 'organization' | 'organizationReason'> {
  const scopeOf = new Map([
    ...scopes,
    ...bodies.flatMap((body) => body.meetings.map(({ id }) => [id, body.scope] as const)),
  ]);
  const taken = new Set(meetings.filter((one) => !members.has(one)).map(({ id }) => scopeOf.get(id)));
  const free = [...members].flatMap(({ id }) => scopeOf.get(id) ?? []).filter((scope) => !taken.has(scope));
  const scope = mostFrequent(free, `${slug(edit.organization ?? 'organization')}.${edit.number}`);
  if (edit.organization !== undefined)
    return { scope, organization: edit.organization, organizationReason: givenByUser };
  const { organization = null, organizationReason = 'no name is printed' } =
    bodies.find((body) => body.scope === scope) ?? {};
  return { scope, organization, organizationReason };
}

/** Files a series under one body, with the later meetings that are linked to it and print the same name, or none. */
function withSeries(resolution: Resolution, edit: Edit): Resolution {
  const { meetings, bodies } = resolution;
  const [documents, spellings] = [new Set(edit.targets[0]?.documents), new Set(edit.targets[0]?.spellings)];
  const isListed = (one: Signature): boolean => documents.has(documentAnchor(one.id)) && spellings.has(spellingOf(one));
  const holders = bodies
    .filter((body) => body.meetings.some(isListed))
    .sort((one, other) => other.meetings.filter(isListed).length - one.meetings.filter(isListed).length);
  const others = new Set(edit.others);
  const followers = holders.flatMap((body) =>
    body.meetings.filter((one) => spellings.has(spellingOf(one)) && !others.has(documentAnchor(one.id))),
  );
  const series = new Set([...meetings.filter(isListed), ...followers]);
  if (edit.name === undefined) return resolution;
  return filedUnder(
    resolution,
    series,
    { ...(holders[0] ?? homeOf(resolution, series, edit)), name: edit.name },
    'filed by a user',
  );
}
