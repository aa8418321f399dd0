// Files the meetings of public output as the full catalogue has filed them, which also knows their folders and the
// withheld meetings. A name or an id is taken over only if public minutes print its words, or a user has typed them.

import { hash } from 'node:crypto';
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import type { Checked, Filing } from '#pipeline/public/protected-store.ts';
import { mostFrequent } from '../frequency.ts';
import { nameWords, slug } from '../names.ts';
import { paperOwners } from '../papers/owners.ts';
import type { Signature } from '../signature.ts';
import { jointReason } from './joint.ts';
import { nameOfOrganization } from './organization-names.ts';
import { type Body, namedBodies, type Resolution, unnamedBody, withUniqueIds } from './resolution.ts';

type Heading = Pick<Signature, 'organization' | 'body' | 'title'>;

const headingOf = ({ organization, body, title }: Heading): string =>
  hash('sha256', JSON.stringify([organization, body, title])).slice(0, 8);

/** By meeting id. */
export function readFilings(db: DatabaseSync): Map<string, Filing> {
  type Named = Omit<Filing['bodies'][number], 'isNameGiven'> & { meeting: string; given: number };
  const bodies = Map.groupBy(
    rowsOf<Named>(
      db,
      `SELECT meeting, b.id, name, name_given AS given, organization, organization_reason AS organizationReason
        FROM meeting_bodies JOIN bodies b ON b.id = body_id ORDER BY position`,
    ),
    ({ meeting }) => meeting,
  );
  const rows = rowsOf<Heading & Omit<Filing, 'heading' | 'bodies'> & { id: string }>(
    db,
    `SELECT id, organization, body, m.title, scope, body_reason AS reason, answer, default_currency AS currency, kind,
        iif(NOT date_inferred AND m.date <> document_date AND substr(m.date, 5) = substr(document_date, 5), m.date, NULL) AS date
      FROM meetings m JOIN documents USING (id) JOIN link_signatures ON meeting = id`,
  );
  const owners = paperOwners(db);
  return new Map(
    rows.map(({ id, organization, body, title, ...filing }) => {
      const own = (bodies.get(id) ?? []).map(({ meeting: _, given, ...rest }) => ({
        ...rest,
        isNameGiven: given === 1,
      }));
      return [id, { ...filing, owner: owners.get(id), heading: headingOf({ organization, body, title }), bodies: own }];
    }),
  );
}

/** Changes with the filing of any meeting, and with the links of any paper. */
export const digestOfFilings = (checked: Checked): string =>
  hash(
    'sha256',
    JSON.stringify(
      Object.keys(checked)
        .sort()
        .map((id) => [checked[id]?.filing, checked[id]?.links]),
    ),
  );

/** `typed` are the texts of the public edits. `resolve` files the meetings by what they show in public. */
export function publicResolution(
  meetings: readonly Signature[],
  checked: Checked,
  typed: readonly string[],
  resolve: () => Resolution,
): Resolution {
  const filings = new Map<Signature, Filing>();
  for (const meeting of meetings) {
    const filing = checked[meeting.id]?.filing;
    // The filing of a meeting with a masked heading could reveal the masked words.
    if (filing?.heading === headingOf(meeting)) filings.set(meeting, filing);
  }
  if (filings.size === 0) return resolve();
  const all = filings.size < meetings.length ? withOwnFilings(filings, resolve()) : filings;
  const given = new Set(typed.map(slug));
  const scopes = new Map<string, string>();
  const byFiledId = new Map<string, Signature>();
  const bodies = [...Map.groupBy(meetings, (meeting) => all.get(meeting)?.scope ?? null)].flatMap(
    ([filedScope, group]) => {
      if (filedScope === null) return [];
      const parts = Map.groupBy(group, (meeting) => all.get(meeting)?.bodies[0]?.id ?? null);
      parts.delete(null);
      const named = namedBodies(group, [...parts.values()], nameOfOrganization(group));
      const isOwnName = publicTest(
        given,
        group.flatMap((one) => [one.organization, one.body, ...one.bodyPrefixes()]),
      );
      const scope = isPublicId(filedScope, group, isOwnName, isOwnName) ? filedScope : named?.scope;
      if (scope === undefined) return [];
      for (const { id } of group) scopes.set(id, scope);
      return (named?.bodies ?? []).flatMap((body): Body[] => {
        const [first] = body.meetings;
        const filed = first && all.get(first)?.bodies[0];
        if (!first || !filed) return [];
        const { id, name, isNameGiven, organization, organizationReason } = filed;
        byFiledId.set(id, first);
        const isBodyName = publicTest(
          given,
          body.meetings.map((meeting) => meeting.body),
        );
        return [
          {
            ...body,
            scope,
            ...(isPublicId(id, group, isOwnName, isBodyName) && { id }),
            ...(isBodyName(name) && { name, isNameGiven }),
            ...(organization !== null && isOwnName(organization) && { organization, organizationReason }),
          },
        ];
      });
    },
  );
  const entries = Array.from(all, ([{ id }, filing]) => ({ id, ...filing }));
  return {
    meetings,
    bodies: withUniqueIds(bodies),
    scopes,
    reasons: new Map(entries.map(({ id, reason }) => [id, reason])),
    answers: new Map(
      entries.flatMap(({ id, answer, currency }) => (answer ? [[id, { number: answer, currency }]] : [])),
    ),
    joint: new Map(
      entries
        .filter(({ reason, bodies }) => reason === jointReason || bodies.length > 1)
        .map(({ id, bodies }) => [id, bodies.slice(1).flatMap((body) => byFiledId.get(body.id) ?? [])]),
    ),
  };
}

type NameTest = (name: string) => boolean;

/** Returns a test of whether a name is one of the typed ones, or has only words of the printed ones. */
function publicTest(typed: ReadonlySet<string>, printed: readonly (string | null)[]): NameTest {
  const words = new Set([...new Set(printed)].flatMap((text) => nameWords(text ?? '')));
  return (name) =>
    typed.has(slug(name)) || slug(name) === slug(unnamedBody) || nameWords(name).every((word) => words.has(word));
}

/**
 * The parts of an id are organization, body and document. If the organization has no name, that of another body may
 * follow. A dot in a part is followed by a running number.
 */
function isPublicId(id: string, meetings: readonly Signature[], isOrganization: NameTest, isBody: NameTest): boolean {
  const [organization = '', body = '', document = '', ...names] = id.split('/').map((part) => part.split('.')[0] ?? '');
  const hasDocument = meetings.some((meeting) => meeting.id.startsWith(document));
  return isOrganization(organization) && [body, ...names].every(isBody) && hasDocument;
}

/** A meeting without a filing follows those that its public text links it to. */
function withOwnFilings(filings: ReadonlyMap<Signature, Filing>, own: Resolution): Map<Signature, Filing> {
  const usual = (
    group: readonly Signature[],
    keyOf: (filing: Filing) => string | null | undefined,
  ): Filing | undefined => {
    const known = group.flatMap((meeting) => filings.get(meeting) ?? []);
    const key = mostFrequent(
      known.flatMap((filing) => keyOf(filing) ?? []),
      '',
    );
    return known.find((filing) => keyOf(filing) === key);
  };
  const bodyOf = new Map(own.bodies.flatMap((body) => body.meetings.map((meeting) => [meeting, body] as const)));
  const all = new Map(filings);
  for (const [scope, group] of Map.groupBy(own.meetings, (one) => bodyOf.get(one)?.scope ?? own.scopes.get(one.id))) {
    const home = scope === undefined ? undefined : usual(group, (filing) => filing.scope);
    for (const [body, meetings] of Map.groupBy(group, (meeting) => bodyOf.get(meeting))) {
      const host = body && usual(meetings, ({ bodies }) => bodies[0]?.id);
      const named = body && {
        ...(home?.bodies[0] ?? body),
        id: body.id,
        name: body.name,
        isNameGiven: !!body.isNameGiven,
      };
      for (const meeting of meetings.filter((one) => !filings.has(one))) {
        const { number: answer = home?.answer ?? null, currency = home?.currency ?? null } =
          own.answers.get(meeting.id) ?? {};
        const reason = own.reasons.get(meeting.id) ?? 'its name';
        const bodies = host?.bodies.slice(0, 1) ?? (named ? [named] : []);
        all.set(meeting, {
          kind: 'minutes',
          heading: '',
          scope: (host ?? home)?.scope ?? scope ?? null,
          bodies,
          reason,
          answer,
          currency,
        });
      }
    }
  }
  return all;
}
