// Turns a user's word on an organization, or on the body of a series, into a durable edit.
import type { DatabaseSync } from 'node:sqlite';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { rowsOf } from '../../check-up/rows.ts';
import { bodyName, compareOrganizations, isKindOfMeeting } from '../bodies/name-similarity.ts';
import { hasOrganization } from '../bodies/organization-names.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import { answerFor, type Filed, filedMeetings } from './proposals.ts';
import { documentAnchor, type LinkEdit, type OrganizationEdit, type Reference } from './repository.ts';
import { checkedName, referenceTo } from './requests.ts';

export interface Defaults {
  readonly organization?: string | undefined;
  /** Of the meetings that name none. */
  readonly body?: string | undefined;
  /** Of the sums that show none. */
  readonly currency?: string | undefined;
}

export interface Answer extends Defaults {
  /** The ids of the proposals that are this organization. */
  readonly proposals: readonly string[];
  /** Bodies that get one name become one. */
  readonly bodies?: readonly { readonly id: string; readonly name: string }[] | undefined;
}

/** Throws `bad_args` for a name without a letter or digit, and for an unknown currency. */
export function checkedDefaults({ organization, body, currency }: Defaults): Defaults {
  const code = currency?.trim().toUpperCase();
  if (code !== undefined && !Intl.supportedValuesOf('currency').includes(code))
    throw new MinutebookError('bad_args', 'Write the currency as its code of three letters, such as DKK, EUR or USD.');
  return { organization: checkedName(organization), body: checkedName(body), currency: code };
}

const referenceOf = (meetings: readonly Filed[]): Reference =>
  referenceTo(
    'body',
    '',
    meetings.map(({ id, body, organization }) => ({ document: id, name: body, organization })),
  );

function confirmation(own: readonly Filed[], others: readonly Filed[], defaults: Defaults): OrganizationEdit {
  const { organization, body: name, currency } = checkedDefaults(defaults);
  // A name keeps the others apart by itself.
  const unnamed = others.flatMap(({ id, scope }) => (scope.startsWith('-') ? documentAnchor(id) : []));
  return {
    subject: 'organization',
    action: 'confirm',
    targets: [referenceOf(own)],
    others: unnamed,
    organization,
    name,
    currency,
  };
}

/** Throws `conflict` if the archive no longer has what the user saw. */
export function editForAnswer(db: DatabaseSync, answer: Answer): OrganizationEdit {
  const { own = [], others = [] } = Object.groupBy(filedMeetings(db), ({ scope }) =>
    answer.proposals.includes(scope) ? 'own' : 'others',
  );
  const bodies = (answer.bodies ?? []).map(({ id, name }) => ({
    name: checkedName(name) ?? '',
    meetings: own.filter(({ bodyId }) => bodyId === id),
  }));
  if (
    answer.proposals.some((id) => !own.some(({ scope }) => scope === id)) ||
    bodies.some(({ meetings }) => meetings.length === 0)
  )
    throw new MinutebookError('conflict', 'The archive has changed since this was proposed. Open the proposal again.');
  const renamed = bodies.filter(({ name, meetings }) => name !== meetings[0]?.bodyName);
  const edit = confirmation(own, others, answer);
  const targets = [...edit.targets, ...renamed.map(({ meetings }) => referenceOf(meetings))];
  return { ...edit, targets, names: renamed.map(({ name }) => name) };
}

/**
 * For the files of a delivery, or without them for the archive. Beside its main organization, one that is named
 * differently stays apart. What is not given stays as it was answered before. Null if nothing would change.
 */
export function editForDelivery(
  db: DatabaseSync,
  edits: readonly LinkEdit[],
  given: Defaults,
  files?: ReadonlySet<string | null>,
): OrganizationEdit | null {
  const all = filedMeetings(db);
  const isSimilar = (name: string | null | undefined): boolean =>
    !!name && given.organization !== undefined && compareOrganizations(name, given.organization) === 'similar';
  const delivered = all
    .filter(({ fileId }) => files?.has(fileId) ?? true)
    .filter((one) => !one.supplied.organization || given.organization === undefined || isSimilar(one.organization));
  const similar = delivered.filter(({ organizationName }) => isSimilar(organizationName));
  const main = mostFrequent(
    (similar.length > 0 ? similar : delivered).map(({ scope }) => scope),
    '',
  );
  const own = delivered.filter(
    (one) =>
      one.scope === main ||
      !one.isNamed ||
      isSimilar(one.organizationName) ||
      (files && one.answer !== null && !hasOrganization(one)),
  );
  const scopes = new Set(own.map(({ scope }) => scope));
  const found = answerFor(own, edits);
  const answered = new Set(found?.targets[0]?.documents);
  const isAnswered = ({ id }: Filed): boolean => answered.has(documentAnchor(id));
  const isSame = !given.organization || !found?.organization || slug(given.organization) === slug(found.organization);
  const earlier = isSame || own.some(isAnswered) ? found : undefined;
  const {
    organization = earlier?.organization,
    body = earlier?.name,
    currency = earlier?.currency,
  } = checkedDefaults(given);
  const isRepeat = organization === earlier?.organization && body === earlier?.name && currency === earlier?.currency;
  if (own.length === 0 || (isRepeat && own.every(isAnswered))) return null;
  return confirmation(
    own,
    all.filter(({ scope }) => !scopes.has(scope)),
    { organization, body, currency },
  );
}

/** The other meetings that are filed with this one and print the same name of a body, or none. Corrected ones are left out. */
export function seriesOf(db: DatabaseSync, document: string): string[] {
  const rows = rowsOf<{ id: string; body: string | null; own: string | null }>(
    db,
    `SELECT m.id, m.body, own.body AS own FROM meetings own JOIN meetings m ON m.scope = own.scope AND m.body_id IS own.body_id
      WHERE own.id = ? AND m.id <> own.id AND (m.body IS NULL OR m.body_confirmed_by IS NULL) ORDER BY m.date, m.id`,
    document,
  );
  const printed = (body: string | null): string =>
    body === null || isKindOfMeeting(body) ? '' : bodyName(body, null).join();
  return rows.filter(({ body, own }) => [printed(own), ''].includes(printed(body))).map(({ id }) => id);
}

export function editForSeries(db: DatabaseSync, documents: readonly string[], name: string): OrganizationEdit {
  const wanted = new Set(documents);
  const { own = [], rest = [] } = Object.groupBy(filedMeetings(db), ({ id }) => (wanted.has(id) ? 'own' : 'rest'));
  if (own.length === 0) throw new MinutebookError('bad_args', 'No meeting has one of these ids.');
  const bodies = new Set(own.map(({ bodyId }) => bodyId));
  const others = rest.flatMap(({ id, bodyId }) => (bodies.has(bodyId) ? documentAnchor(id) : []));
  return { subject: 'organization', action: 'file', targets: [referenceOf(own)], others, name: checkedName(name) };
}
