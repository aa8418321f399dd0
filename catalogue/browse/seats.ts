// Reads the seats of people: one person in one body.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { fullness, nameForm } from '../links/name-forms.ts';
import { attendanceOf } from '../tables/views.ts';
import { optionalText } from './parameters.ts';

/** A person in one body. */
export const seat = z.object({
  id: z.string(),
  name: z.string(),
  body: z.string().describe('empty if it is unknown'),
  member: z.coerce.boolean(),
  meetingCount: z.int(),
  firstDate: optionalText,
  lastDate: optionalText,
});

export type Seat = z.infer<typeof seat> & {
  readonly names: string;
  readonly parties: string;
  readonly across: string | null;
  readonly organization: string | null;
  readonly ambiguous: number;
  readonly confirmed: number;
};

export const chosenIds = '(SELECT value FROM json_each(?1))';

/** Those with these ids, otherwise all. The bodies of which a person is a member come first, then by meetings. */
export function readSeats(db: DatabaseSync, ids?: readonly string[]): Seat[] {
  const seats = db.prepare(
    `SELECT p.id, p.name, p.names, p.parties, p.across, p.ambiguous, p.confirmed, p.member, b.organization,
      coalesce(b.name, '') AS body, p.first_date AS firstDate, p.last_date AS lastDate,
      (SELECT count(DISTINCT m.meeting_key) FROM ${attendanceOf('person = p.id')} a
        CROSS JOIN meetings m ON m.id = a.meeting AND m.preferred) AS meetingCount
      FROM people p LEFT JOIN bodies b ON b.id = p.body_id ${ids ? `WHERE p.id IN ${chosenIds}` : ''}
      ORDER BY p.member DESC, meetingCount DESC, p.id`,
  );
  return (ids ? seats.all(JSON.stringify(ids)) : seats.all()) as unknown as Seat[];
}

/** One body may print "Holm", and another "Anna Holm". Of equally full names, the first is taken. */
export function fullestName(people: readonly { readonly name: string }[]): string {
  const rankOf = ({ name }: { readonly name: string }): number => {
    const form = nameForm(name);
    return form === null ? 0 : fullness(form);
  };
  return people.toSorted((one, other) => rankOf(other) - rankOf(one))[0]?.name ?? '';
}
