// Writes the people of a body and links attendance and ballots to them.
import type { DatabaseSync } from 'node:sqlite';
import { replaceRows } from '../inserts.ts';
import { type PersonRow, people as peopleTable } from '../tables/meetings.ts';
import { editPeople, mergedPrefix, type Person, printedName } from './edits/people.ts';
import type { LinkEdit } from './edits/repository.ts';
import { byFrequency } from './frequency.ts';
import { slug } from './names.ts';
import { linkPeople } from './people.ts';
import { textOrNull } from './values.ts';

export function writePeople(db: DatabaseSync, body: string, edits: readonly LinkEdit[]): void {
  const rows = db
    .prepare(
      `SELECT a.id, a.meeting, m.date, a.name, a.party, a.person, a.person_reason FROM attendance a
        JOIN meetings m ON m.id = a.meeting WHERE m.body_id = ? ORDER BY m.date, m.id, a.position`,
    )
    .all(body);
  const attendance = rows.map((row) => ({
    id: String(row.id),
    meeting: String(row.meeting),
    date: textOrNull(row.date),
    name: String(row.name),
    party: textOrNull(row.party),
  }));
  const people = editPeople(body, linkPeople(attendance), edits);
  const old = db.prepare('SELECT * FROM people WHERE body_id = ?').all(body);
  replaceRows(
    db,
    peopleTable,
    old,
    people.filter(({ isLinked }) => isLinked).map((person) => personRow(body, person)),
  );
  const before = new Map(rows.map((row) => [row.id, row]));
  const update = db.prepare('UPDATE attendance SET person = ?, person_reason = ? WHERE id = ?');
  const updateBallots = db.prepare('UPDATE ballots SET person = ? WHERE attendance = ?');
  for (const { id, isLinked, entries } of people) {
    const person = isLinked ? id : null;
    for (const { entry, reason } of entries) {
      const row = before.get(entry.id);
      if (row?.person === person && row.person_reason === reason) continue;
      update.run(person, reason, entry.id);
      updateBallots.run(person, entry.id);
    }
  }
}

function personRow(body: string, { id, entries, name = printedName(entries), across }: Person): PersonRow {
  const all = entries.map(({ entry }) => entry);
  const dates = all.flatMap(({ date }) => date ?? []).sort();
  return {
    id,
    body_id: body,
    name,
    names: JSON.stringify([...new Set([name, ...byFrequency(all.map((entry) => entry.name))])]),
    parties: JSON.stringify(byFrequency(all.flatMap(({ party }) => party ?? []))),
    first_date: dates[0] ?? null,
    last_date: dates.at(-1) ?? null,
    across: across ?? null,
  };
}

/** People of several bodies of one organization are one person if they have the same name and party. */
export function linkAcrossBodies(db: DatabaseSync, scope: string): void {
  const rows = db
    .prepare(
      `SELECT p.id, p.body_id, p.name, p.parties ->> 0 AS party, p.across FROM people p JOIN bodies b ON b.id = p.body_id
        WHERE b.scope = ? AND instr(coalesce(p.across, ''), ?) = 0`,
    )
    .all(scope, mergedPrefix);
  const update = db.prepare('UPDATE people SET across = ? WHERE id = ?');
  const groups = Map.groupBy(rows, ({ name, party }) =>
    party === null ? null : `${scope}/${slug(String(name))}/${slug(String(party))}`,
  );
  for (const [key, same] of groups) {
    const bodies = new Set(same.map(({ body_id }) => body_id));
    const across = bodies.size > 1 && bodies.size === same.length ? key : null;
    for (const row of same) if (row.across !== across) update.run(across, String(row.id));
  }
}
