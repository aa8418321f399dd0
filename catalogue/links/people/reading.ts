// Reads the names that the meetings of a body print: in attendance lists, and in votes, dissent and elections.
import type { DatabaseSync } from 'node:sqlite';
import { memoised } from '#catalogue/memoised.ts';
import { printedInitials } from '#extractors/parse/people/person-finder.ts';
import { maskedName } from '#schemas/redacted-text.ts';
import { jointReason } from '../bodies/joint.ts';
import { textOrNull } from '../values.ts';
import type { Entry } from './drafts.ts';
import { type Group, isInMeeting, keyOf, meetingsOf } from './group.ts';

/** The tables that name people, besides attendance. */
export const mentionTables = [
  {
    table: 'ballots',
    owner: 'vote',
    mention: 'voter',
    party: 'x.party',
    isPerson: `NOT x.whole_party AND x.name <> '${maskedName}'`,
  },
  { table: 'dissent', owner: 'decision', mention: 'voter', party: 'x.party', isPerson: 'x.name IS NOT NULL' },
  { table: 'elections', owner: 'decision', mention: 'elected', party: 'NULL', isPerson: 'true' },
] as const;

/** The columns of `votes` that name a person. */
export const proposers = ['mover', 'seconder'] as const;

const isCast = `x."option" IN ('yes', 'no', 'abstain')`;

interface Meeting {
  readonly id: string;
  readonly date: string | null;
  readonly isJoint: boolean;
  readonly scannedPages: readonly unknown[];
}

type Meetings = ReadonlyMap<unknown, Meeting>;

/** By id, oldest first. */
export function readMeetings(db: DatabaseSync, group: Group): Meetings {
  const rows = db.prepare(
    `SELECT m.id, m.date, z.scanned_pages, m.classification IS 'joint' OR m.body_reason IS '${jointReason}'
        OR EXISTS (SELECT 1 FROM meeting_bodies WHERE meeting = m.id AND position > 1) AS joint
      FROM meetings m LEFT JOIN link_signatures z ON z.meeting = m.id WHERE ${meetingsOf(group)} ORDER BY m.date, m.id`,
  );
  const meetings = rows.all(keyOf(group)).map(
    (row): Meeting => ({
      id: String(row.id),
      date: textOrNull(row.date),
      isJoint: row.joint === 1,
      scannedPages: JSON.parse(textOrNull(row.scanned_pages) ?? '[]'),
    }),
  );
  return new Map(meetings.map((meeting) => [meeting.id, meeting]));
}

export interface Attendee extends Entry {
  /** The record links a ballot to it, which may be that of an absent member. */
  readonly hasBallot: boolean;
  /** What the last linking wrote. */
  readonly stored: { readonly person: unknown; readonly reason: unknown; readonly confirmed: unknown };
}

/** In the order of the meetings, and then as printed. */
export function readAttendance(db: DatabaseSync, meetings: Meetings): Attendee[] {
  const rows = db.prepare(
    `SELECT id, name, verbatim, party, role, title, status, confidence, confirmed_by, page, person, person_reason, confirmed,
        (SELECT max(${isCast}) FROM ballots x WHERE x.attendance = a.id)
      FROM attendance a WHERE meeting = ? AND name <> '${maskedName}' ORDER BY position`,
    { returnArrays: true },
  );
  const initialsIn = memoised((verbatim) => printedInitials(verbatim));
  return [...meetings.values()].flatMap(({ id: meeting, date, isJoint, scannedPages }) =>
    (rows.all(meeting) as unknown as AttendanceRow[]).map(
      ([
        id,
        name,
        verbatim,
        party,
        role,
        title,
        status,
        confidence,
        confirmer,
        page,
        person,
        reason,
        confirmed,
        cast,
      ]) => ({
        id,
        meeting,
        date,
        name,
        party,
        isScanned: scannedPages.includes(page),
        confidence,
        isConfirmed: confirmer === 'person',
        role,
        title,
        status,
        initials: initialsIn(verbatim),
        isJoint,
        hasVoted: cast === 1,
        hasBallot: cast !== null,
        stored: { person, reason, confirmed },
      }),
    ),
  );
}

type AttendanceRow = [
  id: string,
  name: string,
  verbatim: string,
  party: string | null,
  role: string,
  title: string | null,
  status: string,
  confidence: number,
  ...others: unknown[],
];

export interface Mention extends Entry {
  /** The table and column that hold its person, and what the last linking wrote there. */
  readonly target: string;
  readonly stored: unknown;
}

/**
 * The names that the record matched to no attendance entry, or to one of those that have `joined` two people. One mention
 * stands for all motions that a name moves, or seconds, in a meeting.
 */
export function readMentions(db: DatabaseSync, group: Group, meetings: Meetings, joined: readonly string[]): Mention[] {
  const selects = [
    ...mentionTables.map(
      ({ table, owner, mention, party, isPerson }) =>
        `SELECT '${table}.person' AS target, '${mention}' AS mention, x.id AS id, m.id AS meeting, m.date AS date, x.name, ${party} AS party, x.person,
          o.page, ${table === 'ballots' ? isCast : 0} AS voted
          FROM meetings m CROSS JOIN ${table} x ON ${isInMeeting('x')} CROSS JOIN ${owner}s o ON o.id = x.${owner}
          WHERE (+x.attendance IS NULL OR +x.attendance IN (SELECT value FROM json_each(?2))) AND ${isPerson} AND ${meetingsOf(group)}`,
    ),
    ...proposers.map(
      (column) =>
        `SELECT 'votes.${column}_person', 'mover', min(x.id), m.id, m.date, x.${column}, NULL, x.${column}_person, x.page, 0
          FROM meetings m CROSS JOIN votes x ON ${isInMeeting('x')} WHERE x.${column} <> '${maskedName}' AND ${meetingsOf(group)}
          GROUP BY m.id, x.${column}`,
    ),
  ];
  const rows = db.prepare(`${selects.join(' UNION ALL ')} ORDER BY date, id, target`, { returnArrays: true });
  return (rows.all(keyOf(group), JSON.stringify(joined)) as unknown as MentionRow[]).map(
    ([target, mention, id, document, date, name, party, stored, page, cast]) => {
      const { id: meeting, scannedPages } = meetings.get(document) ?? { id: document, scannedPages: [] };
      const isScanned = scannedPages.some((each) => each === page);
      return { id, meeting, date, name, party, isScanned, mention, hasVoted: cast === 1, target, stored };
    },
  );
}

type MentionRow = [
  target: string,
  mention: NonNullable<Entry['mention']>,
  id: string,
  meeting: string,
  date: string | null,
  name: string,
  party: string | null,
  ...others: unknown[],
];
