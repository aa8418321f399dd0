// Tests a meeting against the filter of an export.

import type { DatabaseSync } from 'node:sqlite';
import { currentBodyId } from '#catalogue/current-ids.ts';
import { type Filter, hasText, hasWords, scopesFitting } from '#catalogue/filter.ts';
import { textOrNull } from '#catalogue/links/values.ts';
import { namedScopes, scopeOf } from '#catalogue/organizations.ts';
import type { Checked } from '#pipeline/public/protected-store.ts';

export type { Filter };

export const everything: Filter = { body: null, from: null, to: null, language: null };

export const isFiltered = (filter: Filter): boolean => Object.values(filter).some((value) => value != null);

const isBody = (name: string, typed: string, language: string): boolean =>
  hasText(name, typed) || hasWords(name, typed, language);

/** Undefined for a document that is filed under no named organization. */
type Membership = (id: string) => boolean | undefined;

/** Goes by the full catalogue, which has the folders and all names. Null if no organization is filed under this name. */
export function filedUnder(checked: Checked, organization: string): Membership | null {
  const named = new Map(
    Object.values(checked).flatMap(({ filing }) => {
      const [scope, name] = [filing?.scope, filing?.bodies[0]?.organization];
      return scope && name ? [[scope, { scope, name, isPrinted: false }] as const] : [];
    }),
  );
  const own = scopesFitting([...named.values()], organization);
  if (own.length === 0) return null;
  return (id) => {
    const { owner, scope } = checked[id]?.filing ?? {};
    const filed = owner ?? scope ?? '';
    return named.has(filed) ? own.includes(filed) : undefined;
  };
}

/** By id, whether each meeting of the catalogue matches, with the date, body and organization that linking gave it. */
export function matchesInCatalogue(db: DatabaseSync, filter: Filter, checked?: Checked): ReadonlyMap<string, boolean> {
  const { body, organization, from, to, language } = filter;
  const bodies = body === null ? null : bodiesMatching(db, body);
  const scopes = organization === undefined ? null : new Set<unknown>(scopesFitting(namedScopes(db), organization));
  const isOwn = organization === undefined ? null : checked && filedUnder(checked, organization);
  const rows = db.prepare(
    `SELECT id, m.date, d.language, coalesce(m.body_id, id) AS body, coalesce(${scopeOf(db)}, id) AS scope
      FROM meetings m JOIN documents d USING (id)`,
  );
  const joint = db.prepare('SELECT meeting, body_id FROM meeting_bodies WHERE position > 1').all();
  const isJoint = new Set(joint.flatMap((row) => (bodies?.has(row.body_id) ? [row.meeting] : [])));
  return new Map(
    Array.from(rows.iterate(), (row) => {
      const date = textOrNull(row.date);
      const isNamed =
        (bodies?.has(row.body) !== false || isJoint.has(row.id)) &&
        (isOwn?.(String(row.id)) ?? scopes?.has(row.scope)) !== false;
      const isInPeriod = (from === null || (date ?? '') >= from) && (to === null || (date !== null && date <= to));
      return [
        String(row.id),
        isNamed && isInPeriod && (language === null || `${row.language}-`.startsWith(`${language}-`)),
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
