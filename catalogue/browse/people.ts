// Lists people, and gathers the attendance and votes of one.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { peopleNamed } from '../person-account.ts';
import { optionalText, pageSize, typedText, wordMatcher } from './parameters.ts';

export const peopleQuery = z.strictObject({
  q: typedText.default('').describe('words in any spelling of the name'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(50),
});

const listedPerson = z.object({
  id: z.string(),
  name: z.string(),
  parties: z.array(z.string()),
  organization: optionalText,
  body: z.string(),
  firstDate: optionalText,
  lastDate: optionalText,
});

export const peoplePage = z.object({ people: z.array(listedPerson), next: optionalText });
export type PeoplePage = z.infer<typeof peoplePage>;

export const personDetails = listedPerson.extend({
  names: z.array(z.string()).describe('all spellings'),
  elsewhere: z.array(z.object({ id: z.string(), body: z.string() })).describe('the same person in other bodies'),
  attendance: z.array(z.object({ year: optionalText, meetings: z.int(), present: z.int() })),
  meetings: z.array(
    z.object({ document: z.string(), fact: z.string(), date: optionalText, role: z.string(), status: z.string() }),
  ),
  ballots: z.array(
    z.object({
      id: z.string(),
      document: z.string(),
      fact: z.string(),
      date: optionalText,
      title: z.string(),
      motion: optionalText,
      option: z.string(),
      result: optionalText,
    }),
  ),
});
export type PersonDetails = z.infer<typeof personDetails>;

export function listPeople(db: DatabaseSync, { q, cursor, limit }: z.infer<typeof peopleQuery>): PeoplePage {
  db.function('has_words', wordMatcher(q));
  const rows = db
    .prepare(
      `SELECT p.id, p.name, p.parties, b.organization, b.name AS body, p.first_date AS firstDate, p.last_date AS lastDate
        FROM people p JOIN bodies b ON b.id = p.body_id WHERE has_words(p.names) ORDER BY p.name, p.id LIMIT ? OFFSET ?`,
    )
    .all(limit + 1, cursor);
  return peoplePage.parse({
    people: rows.slice(0, limit).map((row) => ({ ...row, parties: JSON.parse(String(row.parties)) })),
    next: rows.length > limit ? String(cursor + limit) : null,
  });
}

export function personById(db: DatabaseSync, id: string): PersonDetails | null {
  const body = db.prepare('SELECT p.id, b.name AS body FROM people p JOIN bodies b ON b.id = p.body_id WHERE p.id = ?');
  const account = body.get(id) && peopleNamed(db, id).people[0];
  if (account === undefined) return null;
  const meetings = db.prepare(
    `SELECT m.id AS document, '/attendance/' || (a.position - 1) AS fact, m.date, a.role, a.status
      FROM attendance a JOIN meetings m ON m.id = a.meeting WHERE a.person = ? AND m.preferred ORDER BY m.date DESC, a.id`,
  );
  const ballots = db.prepare(
    `SELECT b.id, m.id AS document, format('/items/%d/votes/%d', i.position - 1, v.position - 1) AS fact, m.date,
        i.title, v.motion, b."option", v.result
      FROM ballots b JOIN votes v ON v.id = b.vote JOIN items i ON i.id = v.item JOIN meetings m ON m.id = i.meeting
      WHERE b.person = ? AND m.preferred ORDER BY m.date DESC, m.id, i.position, v.position`,
  );
  const elsewhere = account.elsewhere.map((other) => body.get(other));
  return personDetails.parse({ ...account, elsewhere, meetings: meetings.all(id), ballots: ballots.all(id) });
}
