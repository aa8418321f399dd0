// Writes the roster of one body.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '../../inserts.ts';
import { memoised } from '../../memoised.ts';
import { type RosterRow, roster as rosterTable } from '../../tables/terms.ts';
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
