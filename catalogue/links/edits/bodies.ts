// Replays users' edits on the automatically resolved bodies.

import { typedIn } from '#catalogue/protection/typed-text.ts';
import { givenByUser } from '#catalogue/tables/meetings.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';
import type { Reasons } from '../bodies/clusters.ts';
import { hasOrganization } from '../bodies/organization-names.ts';
import { publicResolution } from '../bodies/public.ts';
import { type Body, type Recall, type Resolution, resolveBodies } from '../bodies/resolution.ts';
import type { EditsOf } from '../bodies/volumes.ts';
import { writtenName } from '../bodies/written-names.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { spellingOf } from './filing.ts';
import { separationTest } from './identities.ts';
import { withOrganization } from './organizations.ts';
import { documentAnchor, type LinkEdit, type NameEdit, type Numbered, type Reference } from './repository.ts';

/** Spellings that a user has edited apart are not joined, because the edit of one would then apply to both. */
function editsOfSpellings(edits: readonly LinkEdit[]): EditsOf {
  const spellings = edits.flatMap((edit) =>
    edit.subject === 'body' ? [new Set(edit.targets.flatMap((target) => target.spellings))] : [],
  );
  const known = new WeakMap<readonly Signature[], string>();
  return (meetings) => {
    const applies = (own: Set<string>): boolean => meetings.some((meeting) => own.has(spellingOf(meeting)));
    return known.getOrInsertComputed(meetings, () => spellings.flatMap((own, at) => (applies(own) ? at : [])).join());
  };
}

/** For public output, `checked` says how the full catalogue has filed each meeting. */
export function fileMeetings(
  meetings: readonly Signature[],
  edits: readonly LinkEdit[],
  checked?: Checked,
  recall?: Recall,
): Resolution {
  const resolve = (): Resolution =>
    editBodies(resolveBodies(meetings, editsOfSpellings(edits), separationTest(edits), recall), edits);
  return checked ? publicResolution(meetings, checked, edits.flatMap(typedIn), resolve) : resolve();
}

function editBodies(resolution: Resolution, edits: readonly LinkEdit[]): Resolution {
  let { bodies, scopes, answers } = resolution;
  const named: NameEdit[] = [];
  for (const edit of edits) {
    if (edit.subject === 'organization')
      ({ bodies, scopes, answers } = withOrganization({ ...resolution, bodies, scopes, answers }, edit, edits));
    if (edit.subject !== 'body') continue;
    const targets = edit.action === 'split' ? edit.targets.slice(0, 1) : edit.targets;
    if (edit.action !== 'split') bodies = withTargetsApart(bodies, edit, named, resolution.reasons);
    const found = [...new Set(targets.flatMap((target) => bodiesOf(bodies, target, edit)))];
    const edited =
      edit.action === 'split' ? split(found, edit, bodies, resolution.reasons) : merge(found, edit, resolution.reasons);
    bodies = [...bodies.filter((body) => !found.includes(body)), ...edited];
    if (edit.name !== undefined || edit.organization !== undefined) named.push(edit);
  }
  return { ...resolution, bodies, scopes, answers };
}

/**
 * The linking may by now have joined a target to a body that was separate when the user made the edit. The target is
 * taken out again if the edit would otherwise rename that body or merge it with a third, or undo an earlier name.
 */
function withTargetsApart(
  bodies: readonly Body[],
  edit: Numbered<NameEdit>,
  earlier: readonly NameEdit[],
  reasons: Reasons,
): readonly Body[] {
  const documents = new Set(edit.targets.flatMap((target) => target.documents));
  const spellings = new Set(edit.targets.flatMap((target) => target.spellings));
  const others = new Set(edit.others);
  const isTarget = ({ id }: Signature): boolean => documents.has(documentAnchor(id));
  const holders = bodies.filter(({ meetings }) => meetings.some(isTarget));
  const differs = (typed: string | undefined, now: string | null): boolean =>
    typed !== undefined && slug(typed) !== slug(now ?? '');
  return bodies.flatMap((body) => {
    const { own = [], rest = [] } = Object.groupBy(body.meetings, (meeting) => (isTarget(meeting) ? 'own' : 'rest'));
    if (own.length === 0 || !rest.some(({ id }) => others.has(documentAnchor(id)))) return [body];
    const renames = differs(edit.name, body.name) || differs(edit.organization, body.organization);
    const anchors = new Set(rest.map(({ id }) => documentAnchor(id)));
    const wasNamed = earlier.some(({ targets }) => targets.some((one) => one.documents.some((id) => anchors.has(id))));
    const isDistinct = own.length < rest.length && !rest.some((meeting) => spellings.has(spellingOf(meeting)));
    // Documents that no longer have the edit's spellings were corrected, and stay where they are.
    const isUnchanged = own.every((meeting) => spellings.has(spellingOf(meeting)));
    if (!isUnchanged || !((renames && wasNamed) || (isDistinct && (renames || holders.length > 1)))) return [body];
    for (const { id } of own) reasons.set(id, 'split by a user');
    const name = printedName(own, body.name);
    const scope = edit.organization === undefined ? body.scope : slug(edit.organization);
    const id = `${scope}/${slug(name)}`;
    const unique = bodies.some((other) => other.id === id) ? `${id}.split-${edit.number}-${holders.indexOf(body)}` : id;
    return [
      { ...body, meetings: rest },
      { ...body, id: unique, scope, name, isNameGiven: false, meetings: own },
    ];
  });
}

/** The bodies that now hold the documents of a reference or, if those are gone, its spellings. The largest is first. */
function bodiesOf(bodies: readonly Body[], reference: Reference, edit: Numbered<NameEdit>): Body[] {
  const [documents, spellings, others] = [
    new Set(reference.documents),
    new Set(reference.spellings),
    new Set(edit.others),
  ];
  const isOther = ({ meetings }: Body): boolean => meetings.some(({ id }) => others.has(documentAnchor(id)));
  const isSpelled = (meeting: Signature): boolean => spellings.has(spellingOf(meeting));
  const anchored = bodies.flatMap((body) => {
    const anchors = body.meetings.filter(({ id }) => documents.has(documentAnchor(id)));
    return anchors.length > 0 ? [{ body, anchors }] : [];
  });
  // A few documents that changed their name were corrected, and have left the body.
  const remaining = anchored.reduce((sum, { anchors }) => sum + anchors.length, 0);
  const found = anchored
    .filter(({ body, anchors }) => anchors.some(isSpelled) || (2 * anchors.length > remaining && !isOther(body)))
    .sort((one, other) => other.anchors.length - one.anchors.length);
  if (found.length > 0) return found.map(({ body }) => body);
  return bodies.filter((body) => !isOther(body) && body.meetings.some((one) => hasOrganization(one) && isSpelled(one)));
}

/** A rename is a merge of one body. */
function merge(found: readonly Body[], edit: Numbered<NameEdit>, reasons: Reasons): Body[] {
  const [first, ...rest] = found;
  if (first === undefined) return [];
  for (const { id } of rest.flatMap(({ meetings }) => meetings)) reasons.set(id, 'merged by a user');
  const { name = first.name, organization = first.organization } = edit;
  const organizationReason = edit.organization === undefined ? first.organizationReason : givenByUser;
  const isNameGiven = first.isNameGiven || edit.name !== undefined || rest.length > 0;
  const meetings = found.flatMap((body) => body.meetings);
  return [{ ...first, name, isNameGiven, organization, organizationReason, meetings }];
}

function split(
  found: readonly Body[],
  edit: Numbered<NameEdit>,
  all: readonly Body[],
  reasons: Reasons,
): readonly Body[] {
  const [documents, spellings] = [new Set(edit.targets[1]?.documents), new Set(edit.targets[1]?.spellings)];
  const leaves = (meeting: Signature): boolean =>
    documents.has(documentAnchor(meeting.id)) || spellings.has(spellingOf(meeting));
  const meetings = found.flatMap((body) => body.meetings.filter(leaves));
  const source = found.find((body) => body.meetings.some(leaves));
  if (source === undefined) return found;
  for (const { id } of meetings) reasons.set(id, 'split by a user');
  const name = edit.name ?? printedName(meetings, source.name);
  const scope = edit.organization === undefined ? source.scope : slug(edit.organization);
  const id = `${scope}/${slug(name)}`;
  const rest = found.flatMap((body) => {
    const staying = body.meetings.filter((meeting) => !leaves(meeting));
    const losesName = !body.isNameGiven && meetings.some((meeting) => slug(meeting.body ?? '') === slug(body.name));
    return staying.length === 0
      ? []
      : [{ ...body, name: losesName ? printedName(staying, body.name) : body.name, meetings: staying }];
  });
  const unique = all.some((body) => body.id === id) ? `${id}.split-${edit.number}` : id;
  const { organization = source.organization } = edit;
  const organizationReason = edit.organization === undefined ? source.organizationReason : givenByUser;
  return [
    ...rest,
    { id: unique, scope, organization, organizationReason, name, isNameGiven: edit.name !== undefined, meetings },
  ];
}

function printedName(meetings: readonly Signature[], otherwise: string): string {
  const names = meetings.flatMap(({ body }) => body ?? []);
  return writtenName(mostFrequent(names, otherwise), meetings);
}
