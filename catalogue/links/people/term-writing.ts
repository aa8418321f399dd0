// Writes the roster of one body, and the attendance that its lists do not show.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '#catalogue/inserts.ts';
import { memoised } from '#catalogue/memoised.ts';
import {
  type ImpliedAttendanceRow,
  impliedAttendance,
  type RosterRow,
  roster as rosterTable,
} from '#catalogue/tables/terms.ts';
import type { Entry } from './drafts.ts';
import { type Group, keyOf, peopleOf } from './group.ts';
import type { Roster } from './roster.ts';

/** Counts the meetings of some documents. The versions and extracts of one count once. */
export function meetingCounter(db: DatabaseSync): (entries: readonly { readonly meeting: string }[]) => number {
  const row = db.prepare('SELECT meeting_key FROM meetings WHERE id = ?');
  const keyOfMeeting = memoised((id) => row.get(id)?.meeting_key ?? id);
  return (entries) => new Set(entries.map(({ meeting }) => keyOfMeeting(meeting))).size;
}

export function writeRoster(db: DatabaseSync, group: Group, { terms }: Roster): void {
  const countHeld = meetingCounter(db);
  const rows = [...terms].flatMap(([{ id }, own]) =>
    own.map(
      (term, at): RosterRow => ({
        id: `${id}.${at + 1}`,
        person: id,
        first_date: term[0]?.date ?? null,
        last_date: term.at(-1)?.date ?? null,
        meetings: countHeld(term),
      }),
    ),
  );
  const old = db.prepare(`SELECT x.* FROM people p JOIN roster x ON x.person = p.id WHERE ${peopleOf(group)}`);
  replaceRows(db, rosterTable, old.all(keyOf(group)), rows);
}

/** `seconds` are the second names of entries that have joined two people. */
export function writeImpliedAttendance(
  db: DatabaseSync,
  group: Group,
  { attendance, seconds, ballots }: Readonly<Record<'attendance' | 'seconds' | 'ballots', readonly Entry[]>>,
  personOf: (entry: Entry) => string | null,
): void {
  const idOf = (entry: Entry): string => `${personOf(entry)} ${entry.meeting}`;
  const lists = Map.groupBy(attendance, ({ meeting }) => meeting);
  const statedIn = memoised(
    (meeting) =>
      new Set(
        lists
          .get(meeting)
          ?.filter(({ status }) => status !== 'unknown')
          .map(personOf),
      ),
  );
  const isStated = (ballot: Entry): boolean => statedIn(ballot.meeting).has(personOf(ballot));
  const voters = ballots.filter((entry) => !isStated(entry)).map((entry) => [entry, 'present'] as const);
  const rows = new Map<string, ImpliedAttendanceRow>();
  for (const [entry, status = 'unknown'] of [...seconds.map((each) => [each, each.status] as const), ...voters]) {
    const [id, person, { meeting, role = 'member' }] = [idOf(entry), personOf(entry), entry];
    if (person !== null) rows.set(id, { id, person, meeting, role, status });
  }
  const old = db.prepare(
    `SELECT x.* FROM people p JOIN implied_attendance x ON x.person = p.id WHERE ${peopleOf(group)}`,
  );
  replaceRows(db, impliedAttendance, old.all(keyOf(group)), [...rows.values()]);
}
