// Finds who moved, opposed, abstained from and missed each decision.
import type { DatabaseSync } from 'node:sqlite';
import { isCertainAttendance, partyMembers } from '../tables/views.ts';
import type { ReadRows, Within } from './extent.ts';
import type { Role } from './filter-names.ts';
import type { NamedPerson } from './schema.ts';
import { type CountedVote, idsIn } from './votes.ts';

export type Participants = Readonly<Record<Role, readonly NamedPerson[]>>;

interface Located {
  readonly id: string;
  readonly item: string;
  readonly document: string;
  readonly meeting: string;
  /** JSON: the attendance entries of those present for the item, if anybody came or left. */
  readonly present: string | null;
}

type Ballot = NamedPerson & { readonly vote: string; readonly option: string; readonly applies_to: string | null };
type Dissenter = NamedPerson & { readonly decision: string };
type Attendee = NamedPerson & Record<'entry' | 'document' | 'meeting' | 'status', string>;

const ballotsSql = (
  within: Within,
): string => `SELECT b.vote, b."option", b.applies_to, b.person AS id, coalesce(p.name, b.name) AS name
  FROM ballots b LEFT JOIN people p ON p.id = b.person WHERE b."option" <> 'yes'
  AND ${within('b.vote', 'votes')} ORDER BY b.position`;

const partyBallotsSql = (within: Within): string => `SELECT vote, "option", person AS id, name,
  (SELECT applies_to FROM ballots WHERE id = ballot) AS applies_to FROM voting_record
  WHERE basis = 'party' AND "option" <> 'yes' AND ${within('vote', 'votes')} ORDER BY name, person`;

const dissentSql = (
  within: Within,
): string => `SELECT b.decision, b.person AS id, coalesce(p.name, b.name, b.party) AS name
  FROM dissent b LEFT JOIN people p ON p.id = b.person WHERE coalesce(b.name, b.party) NOT NULL
  AND ${within('b.decision', 'decisions')} ORDER BY b.position`;

const partyDissentSql = (
  within: Within,
): string => `SELECT b.decision, p.id, p.name FROM dissent b JOIN decisions x ON x.id = b.decision
  JOIN items i ON i.id = x.item JOIN meetings m ON m.id = i.meeting JOIN ${partyMembers} JOIN people p ON p.id = a.person
  WHERE b.name IS NULL AND ${within('b.decision', 'decisions')} ORDER BY p.name, p.id`;

const attendeesSql = (
  within: Within,
): string => `SELECT a.id AS entry, m.id AS document, m.meeting_key AS meeting, a.status, p.id, p.name
  FROM attendance a JOIN meetings m ON m.id = a.meeting AND m.preferred JOIN people p ON p.id = a.person
  WHERE p.member AND a.role NOT IN ('staff', 'guest') AND a.status <> 'unknown' AND ${isCertainAttendance}
  AND ${within('a.meeting', 'documents')} ORDER BY a.position, a.id`;

const moversSql = (within: Within): string =>
  `SELECT id, name FROM people WHERE id IN (SELECT mover_person FROM votes WHERE ${within('item', 'items')})`;

const absentStatuses: ReadonlySet<string> = new Set(['absent', 'excused', 'substituted']);
const absentOptions: readonly string[] = ['absent', 'excused'];

export function participantFinder(
  db: DatabaseSync,
  read: ReadRows,
): (decision: Located, deciding: CountedVote | null) => Participants {
  const all = <Row>(...queries: ((within: Within) => string)[]): Row[] => queries.flatMap((sql) => read<Row>(sql));
  const ballotsOf = Map.groupBy(all<Ballot>(ballotsSql, partyBallotsSql), ({ vote }) => vote);
  const dissentOf = Map.groupBy(all<Dissenter>(dissentSql, partyDissentSql), ({ decision }) => decision);
  const attendees = all<Attendee>(attendeesSql);
  const [absenteesOf, unnamedAbsenteesOf] = [absenteeFinder(attendees), unnamedAbsenteeFinder(db, attendees)];
  const names = new Map(all<{ id: string; name: string }>(moversSql).map(({ id, name }) => [id, name]));
  const hasVoted = db.prepare(
    `SELECT 1 FROM ballots WHERE vote = ? AND +person = ? AND +"option" NOT IN ('${absentOptions.join("', '")}')`,
  );
  return (decision, vote) => {
    const ballots = ((vote && ballotsOf.get(vote.id)) ?? []).filter(
      ({ applies_to }) => applies_to === null || idsIn(applies_to).includes(decision.item),
    );
    const cast = (...options: string[]): Ballot[] => ballots.filter(({ option }) => options.includes(option));
    // The mover of a consent list has made one motion, which is the decision on the list.
    const mover = vote?.item === decision.item ? vote.mover : null;
    const moverId = vote?.mover_person ?? null;
    // Those who dissent from the defeat of a motion were for it.
    const dissenters = vote?.result === 'fail' ? [] : (dissentOf.get(decision.id) ?? []);
    const absentees = absenteesOf(decision).filter(({ id }) => !vote || !hasVoted.get(vote.id, id));
    const absent = distinct([...cast(...absentOptions), ...absentees]);
    return {
      moved: mover === null ? nobody : [{ id: moverId, name: names.get(moverId ?? '') ?? mover }],
      opposed: distinct([...cast('no'), ...dissenters]),
      abstained: distinct(cast('abstain', 'blank')),
      absent: vote?.absent ? [...absent, ...unnamedAbsenteesOf(decision, vote, absent)] : absent,
    };
  };
}

/** Of a meeting that is printed in several files, one may have the attendance for all. */
function absenteeFinder(attendees: readonly Attendee[]): (decision: Located) => readonly NamedPerson[] {
  const byDocument = Map.groupBy(attendees, ({ document }) => document);
  const byMeeting = Map.groupBy(attendees, ({ meeting }) => meeting);
  return ({ document, meeting, present }) => {
    const own = byDocument.get(document);
    const listed = own ?? byMeeting.get(meeting) ?? [];
    const forItem = own && present !== null ? idsIn(present) : null;
    const isThere = ({ entry, status }: Attendee): boolean => forItem?.includes(entry) ?? !absentStatuses.has(status);
    const missing = listed.filter((attendee) => !isThere(attendee));
    return missing.filter(({ id }) => !listed.some((other) => other.id === id && isThere(other)));
  };
}

/**
 * A record has only the number of those whom a vote lists as absent. They are the members without a ballot, if that
 * gives the number exactly and each of them votes elsewhere in the meeting when fewer are absent.
 */
function unnamedAbsenteeFinder(
  db: DatabaseSync,
  attendees: readonly Attendee[],
): (decision: Located, vote: CountedVote, known: readonly NamedPerson[]) => readonly NamedPerson[] {
  const byDocument = Map.groupBy(attendees, ({ document }) => document);
  const ballots = db.prepare('SELECT person FROM ballots WHERE vote = ?');
  const fullerVote = db.prepare(
    `SELECT 1 FROM items i CROSS JOIN votes v ON v.item = i.id CROSS JOIN ballots b ON b.vote = v.id
      WHERE i.meeting = ? AND coalesce(v.absent, 0) < ? AND +b.person = ? AND +b."option" IN ('yes', 'no')`,
  );
  return ({ document }, vote, known) => {
    const unnamed = (vote.absent ?? 0) - known.length;
    if (unnamed <= 0 || vote.reconciliation === 'mismatch') return nobody;
    const named = new Set([...ballots.all(vote.id).map(({ person }) => person), ...known.map(({ id }) => id)]);
    const silent = distinct(byDocument.get(document) ?? []).filter(({ id }) => !named.has(id));
    const isExact = !named.has(null) && silent.length === unnamed;
    return isExact && silent.every(({ id }) => fullerVote.get(document, vote.absent, id)) ? silent : nobody;
  };
}

const nobody: readonly NamedPerson[] = [];

function distinct(people: readonly NamedPerson[]): readonly NamedPerson[] {
  if (people.length === 0) return nobody;
  return [...new Map(people.map(({ id, name }) => [id ?? name, { id, name }])).values()];
}
