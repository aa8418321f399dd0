// Finds the organization that a user names, limits queries to it, and says whose a meeting or a body is.

import type { DatabaseSync } from 'node:sqlite';
import { type NamedScope, scopesFitting, unknownName } from './filter.ts';
import { slug } from './links/names.ts';
import { paperOwners } from './links/papers/owners.ts';
import { isHeld } from './tables/views.ts';

/** The names that the bodies have, and those that the documents print. */
export function namedScopes(db: DatabaseSync): NamedScope[] {
  const sql = `SELECT scope, organization AS name, 0 AS isPrinted FROM bodies WHERE organization NOT NULL
    UNION SELECT coalesce(scope, id), organization, 1 FROM meetings WHERE organization NOT NULL ORDER BY 3, 2`;
  return db.prepare(sql).all() as unknown as NamedScope[];
}

/** Throws `bad_args` if there is none. */
export function scopesNamed(db: DatabaseSync, typed: string): string[] {
  const known = namedScopes(db);
  const scopes = scopesFitting(known, typed);
  if (scopes.length > 0) return scopes;
  throw unknownName(
    'organization',
    typed,
    known.map(({ name }) => name),
  );
}

/** Returns an SQL expression for the scope of the row `m` of `meetings`, which for a paper is that of its owner. */
export function scopeOf(db: DatabaseSync): string {
  const owners = paperOwners(db);
  if (owners.size === 0) return 'm.scope';
  db.function('paper_owner', (id) => owners.get(id) ?? null);
  return 'coalesce(paper_owner(m.id), m.scope)';
}

/** An SQL condition on the row `m` of `meetings`, or on another `scope`. Without an organization it is always true. */
export function inOrganization(db: DatabaseSync, typed: string | undefined, scope?: string): string {
  if (typed === undefined) return 'true';
  return `+${scope ?? scopeOf(db)} IN (${scopesNamed(db, typed).map((each) => `'${each.replaceAll("'", "''")}'`)})`;
}

/** Put before a query that counts, it replaces five tables by the rows of one organization. Views are not affected. */
export function withinOrganization(db: DatabaseSync, typed: string | undefined): string {
  if (typed === undefined) return '';
  return `WITH meetings AS (SELECT * FROM main.meetings m WHERE ${inOrganization(db, typed)}),
    documents AS (SELECT * FROM main.documents WHERE id IN (SELECT id FROM meetings)),
    bodies AS (SELECT * FROM main.bodies WHERE ${inOrganization(db, typed, 'scope')}),
    cases AS (SELECT * FROM main.cases WHERE ${inOrganization(db, typed, 'scope')}),
    people AS (SELECT * FROM main.people WHERE body_id IN (SELECT id FROM bodies) OR only_meeting IN (SELECT id FROM meetings)) `;
}

/** Returns a test for the id of a document, a body or a person. Without an organization, all pass. */
export function organizationTest(db: DatabaseSync, typed: string | undefined): (id: string) => boolean {
  if (typed === undefined) return () => true;
  const [scopes, read] = [new Set<unknown>(scopesNamed(db, typed)), scopeReader(db)];
  return (id) => scopes.has(read(id));
}

function scopeReader(db: DatabaseSync): (id: string) => unknown {
  const statement = db.prepare(
    `SELECT m.scope, NOT ${isHeld('d')} AS isPaper FROM meetings m JOIN documents d USING (id) WHERE id = ?1
      UNION ALL SELECT scope, 0 FROM bodies WHERE id IN (?1, (SELECT body_id FROM people WHERE id = ?1))`,
  );
  let owners: ReadonlyMap<unknown, string> | undefined;
  return (id) => {
    const { scope, isPaper } = statement.get(id) ?? {};
    if (isPaper) owners ??= paperOwners(db);
    return owners?.get(id) ?? scope;
  };
}

/** By scope, for the organizations that have a name. Scopes whose names differ only in spelling get the same. */
export function organizationNames(db: DatabaseSync): Map<unknown, string> {
  const rows = db
    .prepare('SELECT DISTINCT scope, organization FROM bodies WHERE organization NOT NULL ORDER BY 2')
    .all();
  const alike = Map.groupBy(rows, ({ organization }) => slug(String(organization))).values();
  return new Map(alike.flatMap((own) => own.map(({ scope }) => [scope, String(own[0]?.organization)] as const)));
}

/** Returns the field that tells the bodies of several organizations apart, for the id of a document, a body or a person. */
export function organizationField(db: DatabaseSync): (id: string | null | undefined) => { organization?: string } {
  const names = organizationNames(db);
  if (new Set(names.values()).size < 2) return () => ({});
  const read = scopeReader(db);
  return (id) => {
    const organization = id && names.get(read(id));
    return organization ? { organization } : {};
  };
}
