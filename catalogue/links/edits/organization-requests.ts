// Turns a user's word on an organization, or on the body of a series, into a durable edit.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { memoised } from '#catalogue/memoised.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { areVariants, bodyName, compareOrganizations, isKindOfMeeting } from '../bodies/name-similarity.ts';
import { hasOrganization } from '../bodies/organization-names.ts';
import { haveOtherMembers, type Series, seriesOf as summaryOf } from '../bodies/series.ts';
import { mostFrequent } from '../frequency.ts';
import { slug } from '../names.ts';
import { type Confirmation, confirmationsIn, documentsOf, identityOf } from './identities.ts';
import { withoutClearBody } from './organizations.ts';
import { answerFor, type Filed, filedMeetings, presentName } from './proposals.ts';
import { digestOf, documentAnchor, type LinkEdit, type OrganizationEdit, type Reference } from './repository.ts';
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

const referenceOf = (meetings: readonly Filed[], id = ''): Reference =>
  referenceTo(
    'body',
    id,
    meetings.map(({ id, body, organization }) => ({ document: id, name: body, organization })),
  );

const usualScope = (meetings: readonly Filed[]): string =>
  mostFrequent(
    meetings.map(({ scope }) => scope),
    '',
  );

interface Confirmed extends Defaults {
  /** The answer that this one changes or extends. */
  readonly earlier: Confirmation | undefined;
  /** The scope whose ids it keeps. */
  readonly scope: string;
  /** By the id of the body. */
  readonly names?: ReadonlyMap<string | null, string>;
}

function confirmation(
  own: readonly Filed[],
  others: readonly Filed[],
  edits: readonly LinkEdit[],
  { earlier, scope, names = new Map(), ...defaults }: Confirmed,
): OrganizationEdit {
  const { organization, body: name, currency } = checkedDefaults(defaults);
  const bodies = [...Map.groupBy(own, ({ bodyId }) => bodyId)]
    .flatMap(([id, meetings]) =>
      id === null || !(names.has(id) || meetings[0]?.scope === scope) ? [] : { id, meetings, name: names.get(id) },
    )
    .sort((one, other) => Number(!one.name) - Number(!other.name) || other.meetings.length - one.meetings.length);
  // A meeting that does not name its body is left to the default.
  const references = bodies.map(({ id, meetings }) => {
    const unclear = new Set(withoutClearBody(meetings[0]?.bodyName ?? '', meetings));
    return referenceOf(unclear.size < meetings.length ? meetings.filter((one) => !unclear.has(one)) : meetings, id);
  });
  const whole = referenceOf(own, scope);
  const identity = earlier ? identityOf(earlier) : digestOf(`${edits.at(-1)?.number ?? 0} ${whole.documents[0]}`);
  const followers = confirmationsIn(edits).flatMap((edit): [string, string[]][] => {
    const stored = documentsOf(edit, edits);
    const documents = others.flatMap(({ id, answer }) => (answer === edit.number ? documentAnchor(id) : []));
    const added = documents.filter((document) => !stored.has(document));
    return added.length > 0 ? [[identityOf(edit), added]] : [];
  });
  return {
    subject: 'organization',
    action: 'confirm',
    identity,
    targets: [whole, ...references],
    names: bodies.flatMap((body) => body.name ?? []),
    // A name keeps the others apart by itself.
    others: others.flatMap((one) => (one.scope.startsWith('-') ? documentAnchor(one.id) : [])),
    followers: followers.length > 0 ? Object.fromEntries(followers) : undefined,
    organization,
    name,
    currency,
  };
}

/** Throws `conflict` if the archive no longer has what the user saw. */
export function editForAnswer(db: DatabaseSync, answer: Answer, edits: readonly LinkEdit[] = []): OrganizationEdit {
  const { own = [], others = [] } = Object.groupBy(filedMeetings(db), ({ scope }) =>
    answer.proposals.includes(scope) ? 'own' : 'others',
  );
  const names = new Map((answer.bodies ?? []).map(({ id, name }) => [id, checkedName(name) ?? '']));
  if (
    answer.proposals.some((id) => !own.some(({ scope }) => scope === id)) ||
    names.keys().some((id) => !own.some(({ bodyId }) => bodyId === id))
  )
    throw new MinutebookError('conflict', 'The archive has changed since this was proposed. Open the proposal again.');
  const main = own.filter(({ scope }) => scope === answer.proposals[0]);
  return confirmation(own, others, edits, {
    ...answer,
    names,
    scope: usualScope(own),
    earlier: answerFor(main, edits),
  });
}

/**
 * For the files of a delivery, or without them for the archive. Beside its main organization, one that is named
 * differently stays apart. What is not given stays as it is. Null if nothing would change.
 */
export function editForDelivery(
  db: DatabaseSync,
  edits: readonly LinkEdit[],
  defaults: Defaults,
  files?: ReadonlySet<string | null>,
): OrganizationEdit | null {
  const given = checkedDefaults(defaults);
  const all = filedMeetings(db);
  const isSimilar = similarityTest(given.organization, all);
  const isGiven = (name: string | null | undefined): boolean => !!name && slug(name) === slug(given.organization ?? '');
  const delivered = all
    .filter(({ fileId }) => files?.has(fileId) ?? true)
    .filter((one) => !one.supplied.organization || given.organization === undefined || isSimilar(one.organization));
  // The organization may be in the archive already, also under a name that it has been given since.
  const identities = confirmationsIn(edits).flatMap((edit) => (isGiven(edit.organization) ? identityOf(edit) : []));
  const numbers = new Set(
    confirmationsIn(edits).flatMap((edit) => (identities.includes(identityOf(edit)) ? edit.number : [])),
  );
  const isMeant = ({ answer, organizationName }: Filed): boolean =>
    numbers.has(answer ?? 0) || isGiven(organizationName);
  const known = all.filter(isMeant);
  const similar = delivered.filter((one) => isMeant(one) || isSimilar(one.organizationName));
  const main = usualScope([similar, known].find(({ length }) => length > 0) ?? delivered);
  const own = delivered.filter(
    (one) =>
      one.scope === main ||
      !one.isNamed ||
      isSimilar(one.organizationName) ||
      (files && one.answer !== null && !hasOrganization(one)),
  );
  const found = answerFor(known, edits) ?? answerFor(own, edits);
  const answered = new Set(found && documentsOf(found, edits));
  const isAnswered = ({ id }: Filed): boolean => answered.has(documentAnchor(id));
  const isSame = !given.organization || !found?.organization || known.length > 0;
  const earlier = isSame || 2 * own.filter(isAnswered).length > answered.size ? found : undefined;
  // A delivery that repeats the names of the last one does not take back a renaming since then.
  const isRenamed = !files && own.some(({ organizationName }) => organizationName !== given.organization);
  const organization = given.organization === earlier?.organization && !isRenamed ? undefined : given.organization;
  const body = given.body === (files ? earlier?.name : presentName(earlier?.name, own)) ? undefined : given.body;
  const currency = given.currency ?? earlier?.currency;
  const isRepeat = organization === undefined && body === undefined && currency === earlier?.currency;
  if (own.length === 0 || (isRepeat && own.every(isAnswered))) return null;
  const scopes = new Set([main, ...own.map(({ scope }) => scope)]);
  const { kept = [], others = [] } = Object.groupBy(all, ({ scope }) => (scopes.has(scope) ? 'kept' : 'others'));
  return confirmation(own, others, edits, { organization, body, currency, earlier, scope: usualScope(kept) });
}

/** A name that differs from the `given` one in a word is a neighbour's if other members meet under it in the same year. */
function similarityTest(
  given: string | undefined,
  all: readonly Filed[],
): (name: string | null | undefined) => boolean {
  if (given === undefined) return () => false;
  const isClose = memoised((name) => compareOrganizations(name, given) === 'similar');
  const under = (test: (name: string) => boolean): Series =>
    summaryOf(all.filter(({ organizationName: name }) => name !== null && test(name)));
  const isVariant = memoised(
    (name) =>
      areVariants(name, given) &&
      !haveOtherMembers(
        under((other) => other === name),
        under(isClose),
        0,
      ),
  );
  return (name) => !!name && (isClose(name) || isVariant(name));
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
