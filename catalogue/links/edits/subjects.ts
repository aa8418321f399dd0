// Lists the bodies and people that can be edited, and finds the one that a user names.
import type { DatabaseSync } from 'node:sqlite';
import { hasWords } from '../../filter.ts';
import { onlyMatch } from '../../lookup.ts';
import { bodiesNamed } from '../../search/filters.ts';
import { slug } from '../names.ts';
import { textOrNull } from '../values.ts';
import { unlinkedId } from './people.ts';
import type { NewEdit } from './repository.ts';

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
  readonly appearances: readonly Appearance[];
}

const shared = 'm.id AS document, d.name AS file, m.date, m.organization, m.body_id';
const queries = {
  body: `SELECT ${shared}, b.id, b.name, m.body AS printed, m.body_reason AS reason
    FROM bodies b JOIN meetings m ON m.body_id = b.id JOIN documents d ON d.id = m.id`,
  person: `SELECT ${shared}, p.id, coalesce(p.name, a.name) AS name, p.across, a.name AS printed, a.person_reason AS reason
    FROM attendance a JOIN meetings m ON m.id = a.meeting JOIN documents d ON d.id = m.id
    LEFT JOIN people p ON p.id = a.person WHERE m.body_id IS NOT NULL`,
};

/** By id. The unlinked attendance entries of one name and body count as one person, so that they can be merged. */
export function listSubjects(db: DatabaseSync, kind: NewEdit['subject']): Subject[] {
  const rows = db.prepare(`${queries[kind]} ORDER BY m.date, m.id`).iterate();
  const groups = Map.groupBy(rows, (row) => textOrNull(row.id) ?? unlinkedId(String(row.body_id), String(row.name)));
  return Array.from(groups, ([id, group]) => ({
    id,
    name: String(group[0]?.name),
    body: String(group[0]?.body_id),
    across: textOrNull(group[0]?.across),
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

export function spellingsOf({ name, appearances }: Subject): string[] {
  return [...new Set([name, ...appearances.flatMap((appearance) => appearance.name ?? [])])];
}

/** By id, else by name, else by any spelling, else by words of one. Throws `bad_args` unless exactly one matches. */
export function findSubject(subjects: readonly Subject[], kind: NewEdit['subject'], typed: string): Subject {
  const tests: ((subject: Subject) => boolean)[] = [
    ({ id }) => id === typed,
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
