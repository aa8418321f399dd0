// Lists people, either once for each of their bodies or once in all.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { fullness, nameForm } from '../links/name-forms.ts';
import { singleOffices } from '../links/people/offices.ts';
import { office } from '../person-record.ts';
import { attendancePercent } from '../tables/views.ts';
import { optionalText, pageSize, typedText, wordMatcher } from './parameters.ts';

export const peopleQuery = z.strictObject({
  q: typedText.default('').describe('words in any spelling of the name'),
  per: z
    .enum(['body', 'person'])
    .default('body')
    .describe('`person` gives one row for all bodies of a person, with the id and `body` of the main one'),
  sort: z
    .enum(['name', 'office', 'term', 'attendance', 'meetings'])
    .default('name')
    .describe('people without a value come last'),
  order: z.enum(['ascending', 'descending']).default('ascending'),
  cursor: z.coerce.number().int().min(0).default(0).describe('`next` of the previous page'),
  limit: pageSize(50),
});

export const listedPerson = z.object({
  id: z.string(),
  name: z.string(),
  parties: z.array(z.string()),
  organization: optionalText,
  body: z.string().describe('empty if it is unknown'),
  ambiguous: z.boolean().describe('true if the name may stand for several people'),
  confirmed: z.boolean().describe('false if the name rests on one weak reading'),
  firstDate: optionalText,
  lastDate: optionalText,
});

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

const personRow = listedPerson.extend({
  office: office
    .pick({ office: true, role: true, firstDate: true, lastDate: true, confirmed: true })
    .nullable()
    .describe(
      'the latest term as chair, vice-chair or treasurer, otherwise in any office; a confirmed one if there is one',
    ),
  meetingCount: z.int().describe('meetings that list the person, as present or not'),
  attendancePercent: z.number().nullable().describe('of all meetings that list the member; null for other people'),
  unknownMeetings: z.int().describe('further meetings of the term, which do not say whether the member came'),
  bodies: z.array(seat).describe('those that the row covers: first where the person is a member, then by meetings'),
});

export const peoplePage = z.object({ people: z.array(personRow), next: optionalText });
export type PeoplePage = z.infer<typeof peoplePage>;

type Seat = z.infer<typeof seat> & {
  readonly names: string;
  readonly parties: string;
  readonly across: string | null;
  readonly organization: string | null;
  readonly ambiguous: number;
  readonly confirmed: number;
};

const chosenIds = '(SELECT value FROM json_each(?))';

/** Those with these ids, otherwise all. The bodies of which a person is a member come first, then by meetings. */
export function readSeats(db: DatabaseSync, ids?: readonly string[]): Seat[] {
  const seats = db.prepare(
    `SELECT p.id, p.name, p.names, p.parties, p.across, p.ambiguous, p.confirmed, p.member, b.organization,
      coalesce(b.name, '') AS body, p.first_date AS firstDate, p.last_date AS lastDate,
      (SELECT count(DISTINCT m.meeting_key) FROM attendance a JOIN meetings m ON m.id = a.meeting AND m.preferred
        WHERE a.person = p.id) AS meetingCount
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

/** The term that the list shows. */
const shownTerm = `SELECT office, role, first_date AS firstDate, last_date AS lastDate, confirmed FROM office_terms
  WHERE person IN ${chosenIds} AND office_key <> 'unknown' AND office_key NOT LIKE 'other-%'
  ORDER BY confirmed DESC, office_key IN ('${[...singleOffices].join("', '")}') DESC, last_date DESC, first_date DESC, id LIMIT 1`;

export function listPeople(db: DatabaseSync, query: z.infer<typeof peopleQuery>): PeoplePage {
  const { q, per, sort, order, cursor, limit } = query;
  const hasWords = wordMatcher(q);
  const people = [...Map.groupBy(readSeats(db), ({ id, across }) => (per === 'person' && across) || id).values()]
    .filter((seats) => seats.some(({ names }) => hasWords(names)))
    .map((seats) => ({ seats, name: fullestName(seats), id: seats[0]?.id ?? '' }));
  const reader = (sql: string): ((seats: readonly Seat[]) => Record<string, unknown> | undefined) => {
    const statement = db.prepare(sql);
    return (seats) => statement.get(JSON.stringify(seats.map(({ id }) => id)));
  };
  const termOf = reader(shownTerm);
  const rateOf = reader(attendancePercent(chosenIds));
  const unknown = db.prepare('SELECT total(unknown) AS count FROM attendance_rate WHERE person = ?');
  const keyOf = {
    name: fullestName,
    meetings: meetingsIn,
    office: (seats: Seat[]) => {
      const { office, role } = termOf(seats) ?? {};
      return (office ?? role)?.toString().toLowerCase();
    },
    term: (seats: Seat[]) => termOf(seats)?.firstDate,
    attendance: (seats: Seat[]) => rateOf(seats)?.percent,
  }[sort];
  const direction = order === 'ascending' ? 1 : -1;
  // The page is chosen first, because counting the attendance of everybody would be slow.
  const page = people
    .map((person) => ({ ...person, key: (keyOf(person.seats) ?? null) as string | number | null }))
    .sort(
      (one, other) =>
        (one.key === null || other.key === null
          ? Number(one.key === null) - Number(other.key === null)
          : direction * compare(one.key, other.key)) ||
        compare(one.name, other.name) ||
        compare(one.id, other.id),
    )
    .slice(cursor, cursor + limit);
  return peoplePage.parse({
    people: page.map(({ seats, name }) => {
      const dates = seats.flatMap(({ firstDate, lastDate }) => [firstDate ?? [], lastDate ?? []].flat()).sort();
      return {
        ...seats[0],
        name,
        parties: [...new Set(seats.flatMap(({ parties }) => JSON.parse(parties)))],
        ambiguous: seats[0]?.ambiguous === 1,
        confirmed: seats.some(({ confirmed }) => confirmed === 1),
        firstDate: dates[0] ?? null,
        lastDate: dates.at(-1) ?? null,
        office: termOf(seats) ?? null,
        meetingCount: meetingsIn(seats),
        attendancePercent: rateOf(seats)?.percent ?? null,
        unknownMeetings: seats.reduce((sum, { id }) => sum + Number(unknown.get(id)?.count), 0),
        bodies: seats,
      };
    }),
    next: people.length > cursor + limit ? String(cursor + limit) : null,
  });
}

const meetingsIn = (seats: readonly Seat[]): number => seats.reduce((sum, { meetingCount }) => sum + meetingCount, 0);

const compare = <Value>(one: Value, other: Value): number => (one < other ? -1 : Number(one > other));
