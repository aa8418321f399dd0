// Replays a user's answer to "Whose minutes are these?", which is also the default for later deliveries.
import { givenByUser } from '#catalogue/tables/meetings.ts';
import { isAssembly, isKindOfMeeting, organizationKey } from '../bodies/name-similarity.ts';
import { type Body, type Resolution, unnamedBody } from '../bodies/resolution.ts';
import { writtenName } from '../bodies/written-names.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import { rules } from '../rules.ts';
import type { Signature } from '../signature.ts';
import { filedUnder, movedTo, spellingOf } from './filing.ts';
import { answersAbout, confirmationsIn, documentsOf, type Confirmation as Edit, identityOf } from './identities.ts';
import { keptScope, withKeptIds } from './kept-ids.ts';
import { documentAnchor, type LinkEdit, type Reference } from './repository.ts';

export const defaultReason = 'the default that a user gave';

export const isPlaceholder = (name: string): boolean => name === unnamedBody || isKindOfMeeting(name);

export function withOrganization(resolution: Resolution, edit: Edit, all: readonly LinkEdit[]): Resolution {
  if (edit.action === 'file') return withSeries(resolution, edit);
  const members = membersOf(resolution, edit, all);
  if (members.size === 0) return resolution;
  const answers = new Map(resolution.answers);
  for (const { id } of members) answers.set(id, { number: edit.number, currency: edit.currency ?? null });
  // The first answer about an organization decides its ids.
  const earlier = answersAbout(edit, all).filter(({ identity, number }) => identity && number <= edit.number);
  const home = homeOf(resolution, members, edit, earlier[0]?.targets[0]);
  const isOwn = ({ scope }: Body): boolean => scope === home.scope;
  const bodies = resolution.bodies.map((body) => (isOwn(body) && edit.organization ? { ...body, ...home } : body));
  let next = movedTo({ ...resolution, bodies, answers }, members, home);
  const ownBodies = (): Body[] => next.bodies.filter(isOwn);
  const placed = new Set(ownBodies().flatMap(({ meetings }) => meetings));
  const given = givenNames(edit);
  const unclear = new Set([
    ...members.difference(placed),
    ...ownBodies()
      .flatMap(({ name, meetings }) => withoutClearBody(name, meetings))
      .filter(({ id }) => !/^(?:merged|split|filed) by a user$/u.test(next.reasons.get(id) ?? ''))
      .filter((one) => edit.identity === undefined || given(one) === undefined),
  ]);
  const moves = ownBodies().flatMap((body) => namedParts(body, given, edit));
  for (const { name, meetings, isRenamed } of moves) {
    const wanted = { ...home, name, isNameGiven: true, isExact: edit.identity !== undefined };
    next = filedUnder(next, new Set(meetings), wanted, isRenamed ? 'named by a user' : undefined);
  }
  const name = edit.name ?? (placed.size === 0 && edit.organization !== undefined ? unnamedBody : undefined);
  if (name !== undefined) {
    // A name that one meeting prints did not name its whole series. That meeting keeps it when the others leave.
    const outvoted = ownBodies().flatMap((body) =>
      isPlaceholder(body.name) && !edit.names?.includes(body.name) ? body.meetings : [],
    );
    for (const one of new Set(outvoted).difference(unclear))
      if (one.body !== null) next = filedUnder(next, new Set([one]), { ...home, name: writtenName(one.body, [one]) });
    next = filedUnder(next, unclear, { ...home, name, isNameGiven: edit.name !== undefined }, defaultReason);
  }
  return {
    ...next,
    bodies: withKeptIds(
      next.bodies,
      earlier.flatMap(({ targets }) => targets.slice(1)),
    ),
  };
}

type NameOf = (meeting: Signature) => string | undefined;

/** The name of the body under which the answer lists a meeting. One whose heading has since been corrected has none. */
function givenNames({ names = [], targets }: Edit): NameOf {
  const listed = new Map(
    names.flatMap((name, at) => {
      const entry = { name, spellings: new Set(targets[at + 1]?.spellings) };
      return (targets[at + 1]?.documents ?? []).map((document) => [document, entry] as const);
    }),
  );
  return (meeting) => {
    const entry = listed.get(documentAnchor(meeting.id));
    return entry?.spellings.has(spellingOf(meeting)) ? entry.name : undefined;
  };
}

/**
 * Divides a body by the names that its meetings were given. A later meeting follows those with its spelling, or else most
 * of those that the user saw. So a named body neither takes in a larger one nor is lost in it, if the linking joins them.
 */
function namedParts(
  body: Body,
  given: NameOf,
  edit: Edit,
): { name: string; meetings: Signature[]; isRenamed: boolean }[] {
  const named = body.meetings.filter((one) => given(one) !== undefined);
  if (named.length === 0) return [];
  const seen = new Set(edit.targets[0]?.documents);
  const usualAmong = (meetings: readonly Signature[]): string =>
    mostFrequent(
      meetings.map((one) => given(one) ?? ''),
      '',
    );
  const usual = usualAmong(body.meetings.filter((one) => seen.has(documentAnchor(one.id)) && one.body !== null));
  const bySpelling = new Map(Array.from(Map.groupBy(named, spellingOf), ([key, same]) => [key, usualAmong(same)]));
  const parts = Map.groupBy(body.meetings, (one) => given(one) ?? bySpelling.get(spellingOf(one)) ?? usual);
  parts.delete('');
  // The largest goes last, so that it keeps the id.
  return Array.from(parts, ([name, meetings]) => ({ name, meetings, isRenamed: name !== body.name })).sort(
    (one, other) => one.meetings.length - other.meetings.length,
  );
}

/**
 * The meetings of a body that do not say whose they are. Those in a series that mostly prints its name belong to it,
 * unless it is a members' assembly, whose minutes often list only the board.
 */
export function withoutClearBody(name: string, meetings: readonly Signature[]): Signature[] {
  const named = meetings.filter(({ body, supplied }) => body !== null && (supplied.body || !isKindOfMeeting(body)));
  if (!named.some(({ bodyConfidence }) => bodyConfidence >= rules.clearName)) return [...meetings];
  const clear = new Set(named.filter(({ bodyConfidence }) => !isAssembly(name) || bodyConfidence >= rules.clearName));
  return 2 * clear.size > meetings.length && !isAssembly(name) ? [] : meetings.filter((one) => !clear.has(one));
}

/** The documents that the user answered for, those that are linked to them, and later ones that name no organization. */
function membersOf({ meetings, bodies, scopes }: Resolution, edit: Edit, all: readonly LinkEdit[]): Set<Signature> {
  const own = documentsOf(edit, all);
  const spellings = new Set(answersAbout(edit, all).flatMap(({ targets }) => targets[0]?.spellings ?? []));
  const keyOf = (name: string): string => organizationKey(name) || slug(name);
  const isSameName = (name: string | null | undefined): boolean =>
    !!name && keyOf(name) === keyOf(edit.organization ?? '');
  const rivals = confirmationsIn(all)
    .filter((other) => identityOf(other) !== identityOf(edit) && !isSameName(other.organization))
    .map((other) => documentsOf(other, all))
    .filter((documents) => documents.isDisjointFrom(own));
  const foreign = new Set([...(edit.others ?? []), ...rivals.flatMap((documents) => [...documents])]).difference(own);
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
  const isDefault = rivals.length === 0 && meetingsIn(linked).length >= meetingsIn(other).length;
  const followers = meetingsIn(isDefault ? [...linked, ...unnamed] : linked).filter(
    (one) =>
      !isForeign(one) && (!one.supplied.organization || isSameName(one.organization) || spellings.has(spellingOf(one))),
  );
  return new Set([...meetings.filter(isOwn), ...followers]);
}

/** The organization keeps the scope that it was confirmed with, or else that of most of its meetings, unless others share it. */
function homeOf(
  { meetings, bodies, scopes }: Resolution,
  members: ReadonlySet<Signature>,
  edit: Edit,
  confirmed?: Reference,
): Pick<Body, 'scope' | 'organization' | 'organizationReason'> {
  const scopeOf = new Map([
    ...scopes,
    ...bodies.flatMap((body) => body.meetings.map(({ id }) => [id, body.scope] as const)),
  ]);
  const taken = new Set(meetings.filter((one) => !members.has(one)).map(({ id }) => scopeOf.get(id)));
  const free = [...members].flatMap(({ id }) => scopeOf.get(id) ?? []).filter((scope) => !taken.has(scope));
  const kept = confirmed && keptScope(confirmed, free, bodies);
  const usual = mostFrequent(free, `${slug(edit.organization ?? 'organization')}.${edit.number}`);
  const scope = kept === undefined || taken.has(kept) ? usual : kept;
  if (edit.organization !== undefined)
    return { scope, organization: edit.organization, organizationReason: givenByUser };
  const { organization = null, organizationReason = 'no name is printed' } =
    bodies.find((body) => body.scope === scope) ?? bodies.find((body) => body.scope === usual) ?? {};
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
    { ...(holders[0] ?? homeOf(resolution, series, edit)), name: edit.name, isNameGiven: true },
    'filed by a user',
  );
}
