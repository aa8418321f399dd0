// Gathers the bodies, attendance, offices, votes and dissent of one person.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { currentPersonId } from '../current-ids.ts';
import { nameForm } from '../links/name-forms.ts';
import { personSummary } from '../person-account.ts';
import { isHeldOffice, office, personDissent } from '../person-record.ts';
import { attendanceOf, isCertainAttendance } from '../tables/views.ts';
import { optionalText } from './parameters.ts';
import { listedPerson } from './people.ts';
import { fullestName, readSeats, seat } from './seats.ts';

export const personDetails = listedPerson.extend({
  names: z.array(z.string()).describe('all spellings'),
  elsewhere: z.array(z.object({ id: z.string(), body: z.string() })).describe('the same person in other bodies'),
  fullName: z.string().describe('the fullest name that any of the bodies has for the person'),
  timeline: z
    .array(
      seat.extend({
        terms: z.array(z.object({ firstDate: optionalText, lastDate: optionalText })).describe('as a member'),
        offices: z
          .array(office.pick({ office: true, role: true, firstDate: true, lastDate: true }))
          .describe('the confirmed ones, without the titles of ordinary members'),
      }),
    )
    .describe('every body of the person, this one too, by the first meeting'),
  namesakes: z
    .array(z.object({ id: z.string(), body: z.string() }))
    .describe('people of this name in other bodies of the organization, whom nothing shows to be the same'),
  candidates: z.array(z.object({ id: z.string(), name: z.string() })).describe('who an ambiguous name may be'),
  offices: z.array(office).describe('oldest first'),
  dissent: z.array(personDissent).describe('oldest first'),
  attendance: z.array(
    z.object({
      year: optionalText,
      meetings: z.int(),
      present: z.int(),
      doubtful: z.int().describe('further meetings, whose entry is doubtful and unreviewed'),
      unknown: z.int().describe('further meetings of the term, which do not say whether the person came'),
    }),
  ),
  meetings: z.array(
    z.object({
      document: z.string(),
      fact: z.string().describe('empty if the attendance has no entry for the person'),
      date: optionalText,
      role: z.string(),
      status: z.string(),
      doubtful: z.coerce.boolean(),
    }),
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
      basis: z.string().describe("`party` if it is the vote of the person's party"),
    }),
  ),
});
export type PersonDetails = z.infer<typeof personDetails>;

export function personById(db: DatabaseSync, typed: string): PersonDetails | null {
  const id = currentPersonId(db, typed);
  if (id === null) return null;
  const account = personSummary(db, id);
  const body = db.prepare('SELECT p.id, b.name AS body FROM people p JOIN bodies b ON b.id = p.body_id WHERE p.id = ?');
  // Each extract of a meeting may list the attendees again.
  const meetings = db.prepare(
    `SELECT m.id AS document, coalesce('/attendance/' || (a.position - 1), '') AS fact, m.date, a.role, a.status,
      NOT ${isCertainAttendance} AS doubtful
      FROM ${attendanceOf('person = ?1')} a CROSS JOIN meetings m ON m.id = a.meeting WHERE m.preferred
        AND NOT EXISTS (SELECT 1 FROM meetings o CROSS JOIN ${attendanceOf('person = ?1')} e ON e.meeting = o.id
          WHERE o.meeting_key = m.meeting_key AND o.part < m.part)
      ORDER BY m.date DESC, a.id`,
  );
  const ballots = db.prepare(
    `SELECT r.ballot AS id, r.meeting AS document, format('/items/%d/votes/%d', i.position - 1, v.position - 1) AS fact, r.date,
        r.title, r.motion, r."option", r.result, r.basis
      FROM voting_record r JOIN votes v ON v.id = r.vote JOIN items i ON i.id = r.item
      WHERE r.person = ? ORDER BY r.date DESC, r.meeting, i.position, v.position`,
  );
  const elsewhere = account.elsewhere.map((other) => body.get(other));
  const seats = readSeats(db, [id, ...account.elsewhere]);
  const terms = db.prepare(
    'SELECT first_date AS firstDate, last_date AS lastDate FROM roster WHERE person = ? ORDER BY first_date',
  );
  const offices = db.prepare(
    `SELECT office, role, first_date AS firstDate, last_date AS lastDate FROM offices WHERE person = ? AND ${isHeldOffice}
      ORDER BY first_date, office_key`,
  );
  const fullName = fullestName(seats);
  return personDetails.parse({
    ...account,
    elsewhere,
    fullName,
    timeline: seats
      .map((each) => ({ ...each, terms: terms.all(each.id), offices: offices.all(each.id) }))
      .sort((one, other) => (one.firstDate ?? '').localeCompare(other.firstDate ?? '')),
    namesakes: account.ambiguous ? [] : namesakesOf(db, id, fullName),
    meetings: meetings.all(id),
    ballots: ballots.all(id),
  });
}

function namesakesOf(db: DatabaseSync, id: string, name: string): unknown[] {
  const others = db.prepare(
    `SELECT p.id, p.name, b.name AS body FROM people own JOIN bodies ob ON ob.id = own.body_id
      JOIN bodies b ON b.scope = ob.scope AND b.id <> ob.id JOIN people p ON p.body_id = b.id
      WHERE own.id = ? AND NOT p.ambiguous AND coalesce(p.across <> own.across, true) ORDER BY b.name, p.id`,
  );
  const key = nameForm(name)?.key;
  return others.all(id).filter((other) => key !== undefined && nameForm(String(other.name))?.key === key);
}
