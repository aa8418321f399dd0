// Lists people, either once for each of their bodies or once in all.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { organizationFilter } from '#schemas/organization.ts';
import { entriesOf } from '../decisions/entries.ts';
import { singleOffices } from '../links/people/offices.ts';
import { organizationTest } from '../organizations.ts';
import { office } from '../person-record.ts';
import { attendancePercent } from '../tables/views.ts';
import { optionalText, pageSize, typedText, wordMatcher } from './parameters.ts';
import { chosenIds, fullestName, readSeats, type Seat, seat } from './seats.ts';

export const peopleQuery = z.strictObject({
  q: typedText.default('').describe('words in any spelling of the name'),
  organization: organizationFilter,
  per: z
    .enum(['body', 'person'])
    .default('body')
    .describe('`person` gives one row for all bodies of a person, with the id and `body` of the main one'),
  sort: z
    .enum(['name', 'office', 'term', 'attendance', 'meetings', 'moved', 'opposed', 'abstained'])
    .default('name')
    .describe('people without a value come last'),
  order: z.enum(['ascending', 'descending']).default('ascending'),
  first: z.literal('members').optional().describe('lists the members before staff and guests, each in that order'),
  votes: z
    .literal('true')
    .optional()
    .describe('also counts the decisions that each person moved, opposed and abstained from'),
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

const personRow = listedPerson.extend({
  office: office
    .pick({ office: true, role: true, firstDate: true, lastDate: true, confirmed: true })
    .nullable()
    .describe(
      'the latest term as chair, vice-chair or treasurer, otherwise in any office; a confirmed one if there is one',
    ),
  meetingCount: z.int().describe('meetings that list the person or record their vote; 0 if attendance is unknown'),
  attendancePercent: z.number().nullable().describe('of all meetings that list the member; null for other people'),
  unknownMeetings: z.int().describe('further meetings of the term, which do not say whether the member came'),
  votes: z.object({ moved: z.int(), opposed: z.int(), abstained: z.int() }).optional(),
  unknownMovers: z
    .int()
    .optional()
    .describe(
      'with `votes`: the votes at meetings of the member whose mover is unknown, so that `moved` may be too low',
    ),
  bodies: z.array(seat).describe('those that the row covers: first where the person is a member, then by meetings'),
});

export const peoplePage = z.object({ people: z.array(personRow), next: optionalText });
export type PeoplePage = z.infer<typeof peoplePage>;

/** The term that the list shows. */
const shownTerm = `SELECT office, role, first_date AS firstDate, last_date AS lastDate, confirmed FROM office_terms
  WHERE person IN ${chosenIds} AND office_key <> 'unknown' AND office_key NOT LIKE 'other-%'
  ORDER BY confirmed DESC, office_key IN ('${[...singleOffices].join("', '")}') DESC, last_date DESC, first_date DESC, id LIMIT 1`;

/** A body whose minutes never name a mover has no count to complete. */
const unknownMovers = `WITH attended AS (
    SELECT v.mover_person, m.scope FROM meetings m JOIN items i ON i.meeting = m.id JOIN votes v ON v.item = i.id
    WHERE m.preferred AND m.id IN (SELECT meeting FROM attendance
      WHERE person IN ${chosenIds} AND status NOT IN ('absent', 'excused', 'substituted') AND role NOT IN ('staff', 'guest')))
  SELECT total(unknown) AS count FROM (SELECT count(*) - count(mover_person) AS unknown FROM attended
    GROUP BY scope HAVING count(mover_person) > 0)`;

export function listPeople(db: DatabaseSync, query: z.infer<typeof peopleQuery>): PeoplePage {
  const { q, per, sort, order, cursor, limit } = query;
  const hasWords = wordMatcher(q);
  const isOwn = organizationTest(db, query.organization);
  const own = readSeats(db).filter(({ id }) => isOwn(id));
  const people = [...Map.groupBy(own, ({ id, across }) => (per === 'person' && across) || id).values()]
    .filter((seats) => seats.some(({ names }) => hasWords(names)))
    .map((seats) => ({ seats, name: fullestName(seats), id: seats[0]?.id ?? '' }));
  const reader = (sql: string): ((seats: readonly Seat[]) => Record<string, unknown> | undefined) => {
    const statement = db.prepare(sql);
    return (seats) => statement.get(JSON.stringify(seats.map(({ id }) => id)));
  };
  const termOf = reader(shownTerm);
  const rateOf = reader(attendancePercent(chosenIds));
  const unknown = db.prepare('SELECT total(unknown) AS count FROM attendance_rate WHERE person = ?');
  const decisionsOf = decisionCounter(db);
  const unmovedOf = reader(unknownMovers);
  const keyOf = {
    moved: (seats: Seat[]) => decisionsOf(seats, 'moved'),
    opposed: (seats: Seat[]) => decisionsOf(seats, 'opposed'),
    abstained: (seats: Seat[]) => decisionsOf(seats, 'abstained'),
    name: fullestName,
    meetings: meetingsIn,
    office: (seats: Seat[]) => {
      const { office, role } = termOf(seats) ?? {};
      return (office ?? role)?.toString().toLowerCase();
    },
    term: (seats: Seat[]) => termOf(seats)?.firstDate,
    attendance: (seats: Seat[]) => rateOf(seats)?.percent,
  }[sort];
  const isByVotes = votingRoles.some((role) => role === sort);
  const direction = order === 'ascending' ? 1 : -1;
  // The page is chosen first, because counting the attendance of everybody would be slow.
  const page = people
    .map((person) => ({ ...person, key: (keyOf(person.seats) ?? null) as string | number | null }))
    .sort(
      (one, other) =>
        (query.first ? Number(isMember(other.seats)) - Number(isMember(one.seats)) : 0) ||
        (one.key === null || other.key === null
          ? Number(one.key === null) - Number(other.key === null)
          : direction * compare(one.key, other.key)) ||
        // Among those with no vote to count, members come before guests.
        (isByVotes ? meetingsIn(other.seats) - meetingsIn(one.seats) : 0) ||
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
        ...(query.votes && {
          votes: Object.fromEntries(votingRoles.map((role) => [role, decisionsOf(seats, role)])),
          unknownMovers: unmovedOf(seats)?.count,
        }),
      };
    }),
    next: people.length > cursor + limit ? String(cursor + limit) : null,
  });
}

const votingRoles = ['moved', 'opposed', 'abstained'] as const;
type VotingRole = (typeof votingRoles)[number];

/** Counts what the list of decisions shows for a person. It reads nothing until it is called. */
function decisionCounter(db: DatabaseSync): (seats: readonly Seat[], role: VotingRole) => number {
  const byRole = new Map<VotingRole, Map<string | null, { readonly decision: string }[]>>();
  const read = (role: VotingRole) => {
    const pairs = entriesOf(db).flatMap((entry) => entry[role].map(({ id }) => ({ id, decision: entry.id })));
    return Map.groupBy(pairs, ({ id }) => id);
  };
  return (seats, role) => {
    const bySeat = byRole.get(role) ?? read(role);
    byRole.set(role, bySeat);
    return new Set(seats.flatMap(({ id }) => bySeat.get(id) ?? []).map(({ decision }) => decision)).size;
  };
}

const isMember = (seats: readonly Seat[]): boolean => seats.some(({ member }) => member);

const meetingsIn = (seats: readonly Seat[]): number => seats.reduce((sum, { meetingCount }) => sum + meetingCount, 0);

const compare = <Value>(one: Value, other: Value): number => (one < other ? -1 : Number(one > other));
