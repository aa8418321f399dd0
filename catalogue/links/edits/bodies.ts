// Replays users' edits on the automatically resolved bodies.
import type { Reasons } from '../bodies/clusters.ts';
import { hasOrganization } from '../bodies/organizations.ts';
import type { Body, Resolution } from '../bodies/resolution.ts';
import type { EditsOf } from '../bodies/volumes.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import type { Signature } from '../signature.ts';
import { digestOf, documentAnchor, type LinkEdit, type Reference } from './repository.ts';

export const spellingOf = ({ organization, body }: Pick<Signature, 'organization' | 'body'>): string =>
  digestOf(`${body ?? ''} ${organization ?? ''}`);

/** Spellings that a user has edited apart are not joined, because the edit of one would then apply to both. */
export function editsOfSpellings(edits: readonly LinkEdit[]): EditsOf {
  const spellings = edits
    .filter(({ subject }) => subject === 'body')
    .map(({ targets }) => new Set(targets.flatMap((target) => target.spellings)));
  return (meetings) => spellings.map((own) => meetings.some((meeting) => own.has(spellingOf(meeting)))).join();
}

export function editBodies(resolution: Resolution, edits: readonly LinkEdit[]): Resolution {
  let { bodies } = resolution;
  for (const edit of edits) {
    if (edit.subject !== 'body') continue;
    const targets = edit.action === 'split' ? edit.targets.slice(0, 1) : edit.targets;
    const found = [...new Set(targets.flatMap((target) => bodiesOf(bodies, target, edit)))];
    const edited =
      edit.action === 'split' ? split(found, edit, bodies, resolution.reasons) : merge(found, edit, resolution.reasons);
    bodies = [...bodies.filter((body) => !found.includes(body)), ...edited];
  }
  return { ...resolution, bodies };
}

/** The bodies that now hold the documents of a reference or, if those are gone, its spellings. The largest is first. */
function bodiesOf(bodies: readonly Body[], reference: Reference, edit: LinkEdit): Body[] {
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
function merge(found: readonly Body[], edit: LinkEdit, reasons: Reasons): Body[] {
  const [first, ...rest] = found;
  if (first === undefined) return [];
  for (const { id } of rest.flatMap(({ meetings }) => meetings)) reasons.set(id, 'merged by a user');
  const { name = first.name, organization = first.organization } = edit;
  return [{ ...first, name, organization, meetings: found.flatMap(({ meetings }) => meetings) }];
}

function split(found: readonly Body[], edit: LinkEdit, all: readonly Body[], reasons: Reasons): readonly Body[] {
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
    const losesName = meetings.some((meeting) => meeting.body === body.name);
    return staying.length === 0
      ? []
      : [{ ...body, name: losesName ? printedName(staying, body.name) : body.name, meetings: staying }];
  });
  const unique = all.some((body) => body.id === id) ? `${id}.split-${edit.number}` : id;
  return [...rest, { id: unique, scope, organization: edit.organization ?? source.organization, name, meetings }];
}

function printedName(meetings: readonly Signature[], otherwise: string): string {
  return mostFrequent(
    meetings.flatMap(({ body }) => body ?? []),
    otherwise,
  );
}
