// Writes the people of a body, and links attendance, ballots, dissent and elections to them.
import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { maskedName } from '../../schemas/redacted-text.ts';
import { replaceRows } from '../inserts.ts';
import { type PersonRow, people as peopleTable } from '../tables/meetings.ts';
import { editPeople, mergedPrefix, type Person, printedName } from './edits/people.ts';
import type { LinkEdit } from './edits/repository.ts';
import { byFrequency } from './frequency.ts';
import { entriesOfMentions } from './mentions.ts';
import { slug } from './names.ts';
import { type Entry, linkPeople } from './people.ts';
import { textOrNull } from './values.ts';

/** People are linked within a body, or within one meeting if its body is unknown. */
export type Group = Pick<PersonRow, 'body_id' | 'only_meeting'>;

type Row = Record<string, SQLOutputValue>;

/** The tables that name people, besides attendance. */
export const mentionTables = [
  { table: 'ballots', owner: 'vote', party: 'x.party', isPerson: `NOT x.whole_party AND x.name <> '${maskedName}'` },
  { table: 'dissent', owner: 'decision', party: 'x.party', isPerson: 'x.name IS NOT NULL' },
  { table: 'elections', owner: 'decision', party: 'NULL', isPerson: 'true' },
] as const;

/** Length of the document id prefix in the id of a person without a body. */
const idDigits = 12;

/** Every named entry gets a person, so that no other document can take one away. */
export function writePeople(db: DatabaseSync, group: Group, edits: readonly LinkEdit[]): void {
  const key = group.body_id ?? group.only_meeting ?? '';
  const inGroup = group.body_id === null ? 'm.id = ?1' : 'm.body_id = ?1';
  const rows = db
    .prepare(
      `SELECT a.id, a.meeting, m.date, a.name, a.party, a.person, a.person_reason FROM attendance a
        JOIN meetings m ON m.id = a.meeting WHERE ${inGroup} AND a.name <> '${maskedName}'
        ORDER BY m.date, m.id, a.position`,
    )
    .all(key);
  const mentions = new Map(mentionRows(db, inGroup, key).map((row) => [entryOf(row), row]));
  const attendance = rows.map(entryOf);
  const entryFor = entriesOfMentions([...mentions.keys()], attendance);
  const linked = linkPeople([...new Set([...attendance, ...entryFor.values()])]);
  const people = editPeople(group.body_id ?? `-/${key.slice(0, idDigits)}`, linked, edits);
  const links = new Map(
    people.flatMap(({ id, entries }) => entries.map(({ entry, reason }) => [entry.id, { id, reason }])),
  );
  const personOf = (mention: Entry): string | null => links.get(entryFor.get(mention)?.id ?? '')?.id ?? null;
  const mentioned = Map.groupBy(mentions.keys(), personOf);
  const old = db.prepare(`SELECT * FROM people WHERE ${group.body_id === null ? 'only_meeting' : 'body_id'} = ?`);
  replaceRows(
    db,
    peopleTable,
    old.all(key),
    people.map((person) => personRow(group, person, mentioned.get(person.id) ?? [])),
  );
  const update = db.prepare('UPDATE attendance SET person = ?, person_reason = ? WHERE id = ?');
  for (const row of rows) {
    const { id = null, reason = null } = links.get(String(row.id)) ?? {};
    if (row.person !== id || row.person_reason !== reason) update.run(id, reason, String(row.id));
  }
  for (const { table } of mentionTables) {
    const updateMention = db.prepare(`UPDATE ${table} SET person = ? WHERE id = ?`);
    for (const [mention, { source, person }] of mentions) {
      const id = personOf(mention);
      if (source === table && person !== id) updateMention.run(id, mention.id);
    }
    db.prepare(
      `UPDATE ${table} SET person = (SELECT person FROM attendance WHERE id = ${table}.attendance)
        WHERE rowid IN (SELECT x.rowid FROM meetings m CROSS JOIN attendance a ON a.meeting = m.id
          CROSS JOIN ${table} x ON x.attendance = a.id WHERE ${inGroup} AND x.person IS NOT a.person)`,
    ).run(key);
  }
}

/** The names that the record matched to no attendance entry. */
function mentionRows(db: DatabaseSync, inGroup: string, key: string): Row[] {
  const selects = mentionTables.map(
    ({ table, owner, party, isPerson }) =>
      `SELECT '${table}' AS source, x.id AS id, i.meeting, m.date AS date, x.name, ${party} AS party, x.person
        FROM meetings m CROSS JOIN items i ON i.meeting = m.id CROSS JOIN ${owner}s o ON o.item = i.id
        CROSS JOIN ${table} x ON x.${owner} = o.id WHERE +x.attendance IS NULL AND ${isPerson} AND ${inGroup}`,
  );
  return db.prepare(`${selects.join(' UNION ALL ')} ORDER BY date, id`).all(key);
}

function entryOf(row: Row): Entry {
  return {
    id: String(row.id),
    meeting: String(row.meeting),
    date: textOrNull(row.date),
    name: String(row.name),
    party: textOrNull(row.party),
  };
}

function personRow(
  group: Group,
  { id, entries, name = printedName(entries), across, isLinked }: Person,
  mentions: readonly Entry[],
): PersonRow {
  const all = [...new Set([...entries.map(({ entry }) => entry), ...mentions])];
  const dates = all.flatMap(({ date }) => date ?? []).sort();
  return {
    id,
    ...group,
    name,
    names: JSON.stringify([...new Set([name, ...byFrequency(all.map((entry) => entry.name))])]),
    parties: JSON.stringify(byFrequency(all.flatMap(({ party }) => party ?? []))),
    first_date: dates[0] ?? null,
    last_date: dates.at(-1) ?? null,
    across: across ?? null,
    ambiguous: isLinked ? 0 : 1,
  };
}

/** People of several bodies of one organization are one person if they have the same name and party. */
export function linkAcrossBodies(db: DatabaseSync, scope: string): void {
  const rows = db
    .prepare(
      `SELECT p.id, p.body_id, p.name, iif(p.ambiguous, NULL, p.parties ->> 0) AS party, p.across
        FROM people p JOIN bodies b ON b.id = p.body_id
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
