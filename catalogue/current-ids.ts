// Finds the body or person that an outdated id stands for, so that saved links and scripts keep working.
import type { DatabaseSync } from 'node:sqlite';
import { formerIdParts } from './links/bodies/former-ids.ts';
import { ambiguousSuffix } from './links/edits/people.ts';
import { slug } from './links/names.ts';

/** The present id of the only body that may have had this one. Any other text is returned as it is. */
export function currentBodyId(db: DatabaseSync, id: string): string {
  if (!id.includes('/') || db.prepare('SELECT 1 FROM bodies WHERE id = ?').get(id)) return id;
  // A body without an organization had the beginning of the id of one of its documents in its own.
  const [, document] = /^-\/[^/]+\/([0-9a-f]{12})$/u.exec(id) ?? [];
  const holder = document && db.prepare('SELECT body_id FROM meetings WHERE id GLOB ?').get(`${document}*`)?.body_id;
  if (typeof holder === 'string') return holder;
  const at = id.indexOf('/');
  const bodies = db
    .prepare('SELECT id, scope FROM bodies')
    .all()
    .map((row) => ({ id: String(row.id), scope: row.scope, ...formerIdParts(db, String(row.id)) }));
  // The organization may have had its name from the minutes of another body.
  const scopes = new Set(bodies.filter((body) => body.scopes.includes(id.slice(0, at))).map(({ scope }) => scope));
  const [only, second] = bodies.filter(({ scope, names }) => scopes.has(scope) && names.includes(id.slice(at + 1)));
  return only && !second ? only.id : id;
}

/** The present id of a person whose body has another id, or whose spelling was merged. Null if nobody or several fit. */
export function currentPersonId(db: DatabaseSync, id: string): string | null {
  const exists = db.prepare('SELECT 1 FROM people WHERE id = ?');
  if (exists.get(id)) return id;
  const at = id.lastIndexOf('/');
  const [body, name] = [currentBodyId(db, id.slice(0, at)), id.slice(at + 1)];
  if (exists.get(`${body}/${name}`)) return `${body}/${name}`;
  const spelled = db
    .prepare('SELECT p.id, n.value AS name FROM people p JOIN json_each(p.names) n WHERE p.body_id = ?')
    .all(body)
    .filter((row) => slug(String(row.name)) === name.replace(ambiguousSuffix, ''));
  const [only = null, second] = new Set(spelled.map((row) => String(row.id)));
  return second === undefined ? only : null;
}
