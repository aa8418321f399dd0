// Tests a meeting against the filter of an export.

import type { DatabaseSync } from 'node:sqlite';
import { currentBodyId } from '#catalogue/current-ids.ts';
import { type Filter, hasText, hasWords, scopesFitting } from '#catalogue/filter.ts';
import { textOrNull } from '#catalogue/links/values.ts';
import { namedScopes, scopeOf } from '#catalogue/organizations.ts';
import type { Meeting } from '#schemas/record.ts';

export type { Filter };

export const everything: Filter = { body: null, from: null, to: null, language: null };

export const isFiltered = (filter: Filter): boolean => Object.values(filter).some((value) => value != null);

interface Described {
  readonly meeting: Pick<Meeting, 'date' | 'body' | 'organization'>;
  readonly language: string;
}

const isBody = (name: string, typed: string, language: string): boolean =>
  hasText(name, typed) || hasWords(name, typed, language);

/** Goes by what the document itself says. */
export function matches(filter: Filter, { meeting, language: own }: Described): boolean {
  const { body, organization, from, to, language } = filter;
  const { date } = meeting;
  return (
    (body === null || isBody(meeting.body ?? '', body, own)) &&
    (organization === undefined || hasWords(meeting.organization ?? '', organization, 'und')) &&
    (from === null || (date !== null && date >= from)) &&
    (to === null || (date !== null && date <= to)) &&
    (language === null || own === language || own.startsWith(`${language}-`))
  );
}

/** By id, whether each meeting of the catalogue matches, with the date, body and organization that linking gave it. */
export function matchesInCatalogue(db: DatabaseSync, filter: Filter): ReadonlyMap<string, boolean> {
  const { body, organization, ...others } = filter;
  const bodies = body === null ? null : bodiesMatching(db, body);
  const scopes = organization === undefined ? null : new Set<unknown>(scopesFitting(namedScopes(db), organization));
  const rows = db.prepare(
    `SELECT id, m.date, d.language, coalesce(m.body_id, id) AS body, coalesce(${scopeOf(db)}, id) AS scope
      FROM meetings m JOIN documents d USING (id)`,
  );
  const joint = db.prepare('SELECT meeting, body_id FROM meeting_bodies WHERE position > 1').all();
  const isJoint = new Set(joint.flatMap((row) => (bodies?.has(row.body_id) ? [row.meeting] : [])));
  return new Map(
    Array.from(rows.iterate(), (row) => {
      const meeting = { date: textOrNull(row.date), body: null, organization: null };
      const isNamed = (bodies?.has(row.body) !== false || isJoint.has(row.id)) && scopes?.has(row.scope) !== false;
      return [
        String(row.id),
        isNamed && matches({ ...others, body: null }, { meeting, language: String(row.language) }),
      ];
    }),
  );
}

/** The bodies with this id or a matching spelling. A meeting that is linked to no body stands for itself. */
export function bodiesMatching(db: DatabaseSync, typed: string): Set<unknown> {
  const names = db.prepare(
    `SELECT DISTINCT coalesce(m.body_id, m.id) AS id, coalesce(n.value, m.body, '') AS name, d.language
      FROM meetings m JOIN documents d USING (id) LEFT JOIN bodies b ON b.id = m.body_id LEFT JOIN json_each(b.names) n`,
  );
  const named = names.all().filter(({ name, language }) => isBody(String(name), typed, String(language)));
  return new Set([currentBodyId(db, typed), ...named.map(({ id }) => id)]);
}
