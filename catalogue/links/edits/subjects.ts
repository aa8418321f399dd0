// Lists the bodies and people that can be edited, and finds the one that a user names.

import type { DatabaseSync } from 'node:sqlite';
import { currentBodyId, currentPersonId } from '#catalogue/current-ids.ts';
import { hasWords } from '#catalogue/filter.ts';
import { onlyMatch } from '#catalogue/lookup.ts';
import { organizationTest } from '#catalogue/organizations.ts';
import { bodiesNamed } from '#catalogue/search/filters.ts';
import { givenBodyName } from '#catalogue/tables/meeting-bodies.ts';
import { givenByUser } from '#catalogue/tables/meetings.ts';
import { slug } from '../names.ts';
import { mentionTables, proposers } from '../people/reading.ts';
import { textOrNull } from '../values.ts';
import { ambiguousSuffix } from './people.ts';
import type { NameEdit } from './repository.ts';

/** One document in which a body or person appears. */
export interface Appearance {
  readonly document: string;
  readonly file: string;
  readonly date: string | null;
  /** As printed there. */
  readonly name: string | null;
  readonly organization: string | null;
  readonly reason: string | null;
}

export interface Subject {
  readonly id: string;
  readonly name: string;
  readonly body: string;
  readonly across: string | null;
  readonly ambiguous: boolean;
  readonly appearances: readonly Appearance[];
}

const shared = 'm.id AS document, d.name AS file, m.date, m.organization, m.body_id';
const mentions = mentionTables.map(
  ({ table, owner }) => `UNION ALL SELECT i.meeting, x.person, x.name, NULL FROM ${table} x
    JOIN ${owner}s o ON o.id = x.${owner} JOIN items i ON i.id = o.item WHERE x.attendance IS NULL`,
);
const motions = proposers.map(
  (
    column,
  ) => `UNION ALL SELECT i.meeting, x.${column}_person, x.${column}, NULL FROM votes x JOIN items i ON i.id = x.item
    WHERE NOT EXISTS (SELECT 1 FROM attendance WHERE meeting = i.meeting AND +person = x.${column}_person)`,
);
const queries = {
  body: `SELECT ${shared}, b.id, b.name, m.body AS printed, m.body_reason AS reason
    FROM bodies b JOIN meetings m ON m.body_id = b.id JOIN documents d ON d.id = m.id`,
  person: `SELECT ${shared}, p.id, p.name, p.across, p.ambiguous, a.name AS printed, max(a.reason) AS reason
    FROM (SELECT meeting, person, name, person_reason AS reason FROM attendance ${[...mentions, ...motions].join(' ')}) a
    JOIN meetings m ON m.id = a.meeting JOIN documents d ON d.id = m.id JOIN people p ON p.id = a.person
    WHERE m.body_id IS NOT NULL GROUP BY m.id, p.id, a.name`,
};

/** By id. */
export function listSubjects(db: DatabaseSync, kind: NameEdit['subject']): Subject[] {
  const rows = db.prepare(`${queries[kind]} ORDER BY m.date, m.id`).iterate();
  const groups = Map.groupBy(rows, ({ id }) => String(id));
  return Array.from(groups, ([id, group]) => ({
    id,
    name: String(group[0]?.name),
    body: String(group[0]?.body_id),
    across: textOrNull(group[0]?.across),
    ambiguous: group[0]?.ambiguous === 1,
    appearances: group.map((row) => ({
      document: String(row.document),
      file: String(row.file),
      date: textOrNull(row.date),
      name: textOrNull(row.printed),
      organization: textOrNull(row.organization),
      reason: textOrNull(row.reason),
    })),
  })).sort((one, other) => (one.id < other.id ? -1 : 1));
}

export function inBody(db: DatabaseSync, subjects: readonly Subject[], body: string | undefined): readonly Subject[] {
  if (body === undefined) return subjects;
  const bodies = bodiesNamed(db, body);
  return subjects.filter((subject) => bodies.includes(subject.body));
}

/** The one body with this id or name, among those of the organization. */
export function findBody(db: DatabaseSync, typed: string, organization?: string): string {
  const isOwn = organizationTest(db, organization);
  const bodies = listSubjects(db, 'body').filter(({ id }) => isOwn(id));
  return findSubject(db, bodies, 'body', typed).id;
}

/** Null unless a user has named the organization of the meeting's body. */
export function givenOrganization(db: DatabaseSync, meeting: string): string | null {
  const named = db.prepare(
    'SELECT b.organization FROM meetings m JOIN bodies b ON b.id = m.body_id WHERE m.id = ? AND b.organization_reason = ?',
  );
  return textOrNull(named.get(meeting, givenByUser)?.organization);
}

/** Null unless a user has given or confirmed the name of the meeting's body. */
export function givenBody(db: DatabaseSync, meeting: string): string | null {
  return textOrNull(db.prepare(`SELECT ${givenBodyName('m')} AS name FROM meetings m WHERE id = ?`).get(meeting)?.name);
}

export function spellingsOf({ name, appearances }: Subject): string[] {
  return [...new Set([name, ...appearances.flatMap((appearance) => appearance.name ?? [])])];
}

/** By present or former id, else by name, any spelling, or words of one. Throws `bad_args` unless exactly one matches. */
export function findSubject(
  db: DatabaseSync,
  subjects: readonly Subject[],
  kind: NameEdit['subject'],
  typed: string,
): Subject {
  const current = kind === 'body' ? currentBodyId(db, typed) : currentPersonId(db, typed);
  const tests: ((subject: Subject) => boolean)[] = [
    ({ id }) => id === typed,
    ({ id, ambiguous }) => ambiguous && id + ambiguousSuffix === typed,
    ({ id }) => id === current,
    ({ name }) => slug(name) === slug(typed),
    (subject) => spellingsOf(subject).map(slug).includes(slug(typed)),
    (subject) => spellingsOf(subject).some((name) => hasWords(name, typed, 'und')),
  ];
  const found = tests
    .values()
    .map((test) => subjects.filter(test))
    .find((matches) => matches.length > 0);
  return onlyMatch(found ?? [], kind, typed, `\`minutebook ${kind === 'body' ? 'bodies' : 'people'}\` lists them.`);
}
